// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.Seat;
import net.statemesh.api.node.Seat.State;
import org.junit.jupiter.api.Test;

class VouchedSeatsTest {
    private static List<String> working(State a, State b, State stranger) {
        NodeSet read = new NodeSet(
                1,
                Instant.EPOCH,
                Map.of("a", new Seat(a, 1, ""), "b", new Seat(b, 1, ""), "stranger", new Seat(stranger, 1, "")));
        NodeSet stored = NodeSet.from(
                VouchedSeats.protect(read, Set.of("a", "b"), NodeSet.NONE).toConfigMap());
        assertThat(VouchedSeats.protect(read, Set.of("a", "b"), stored)).isEqualTo(stored);
        return stored.seats().keySet().stream()
                .filter(node -> stored.seatOf(node).state().takesWork())
                .sorted()
                .toList();
    }

    @Test
    void electionAmongVouchedNodesApplies() {
        assertThat(working(State.ELECTED, State.NOT_ELECTED, State.NOT_ELECTED)).containsExactly("a");
    }

    @Test
    void strangerDoesNotDisplaceAVouchedNode() {
        assertThat(working(State.NOT_ELECTED, State.JAILED, State.ELECTED)).containsExactly("a", "stranger");
    }

    @Test
    void vouchedNodesAreNotAllExpelled() {
        assertThat(working(State.NO_TOWER, State.JAILED, State.ELECTED)).containsExactly("a", "b", "stranger");
    }
}
