// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeSetTest {
    private static final Seat ELECTED = new Seat(Seat.State.ELECTED, 12, "height 12, 12 of 12 proofs");
    private static final Seat JAILED = new Seat(Seat.State.JAILED, 3, "0 of 12 proofs; free after an epoch");
    private static final NodeSet KNOWN = set(5, 500, ELECTED, JAILED);

    private static NodeSet set(long epoch, long second, Seat a, Seat b) {
        return new NodeSet(epoch, Instant.ofEpochSecond(second), Map.of("a", a, "b.example", b));
    }

    @Test
    void strangerGetsWorkBeforeTheFirstElectionOnly() {
        assertThat(NodeSet.NONE.seatOf("c").state().takesWork()).isTrue();
        assertThat(KNOWN.seatOf("c").state()).isEqualTo(Seat.State.NOT_ELECTED);
    }

    @Test
    void onlyNewsThatLeaveANodeAreTaken() {
        assertThat(KNOWN.yieldsTo(set(6, 560, JAILED, ELECTED))).isTrue();
        assertThat(KNOWN.yieldsTo(set(2, 560, JAILED, ELECTED)))
                .as("a chain that went back, and on from there")
                .isTrue();
        assertThat(KNOWN.yieldsTo(set(5, 510, ELECTED, JAILED)))
                .as("the same, later")
                .isFalse();
        assertThat(KNOWN.yieldsTo(set(4, 440, ELECTED, ELECTED)))
                .as("of a node that is behind")
                .isFalse();
        assertThat(KNOWN.yieldsTo(set(6, 560, JAILED, JAILED))).as("nobody").isFalse();
    }

    @Test
    void configMapHoldsAllOfIt() {
        ConfigMap kept = KNOWN.toConfigMap();
        assertThat(kept.getData()).containsEntry("a", "NodeElected 12 height 12, 12 of 12 proofs");
        assertThat(NodeSet.from(kept)).isEqualTo(KNOWN);

        kept.getData().put("a", "yes");
        assertThatThrownBy(() -> NodeSet.from(kept))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("a is 'yes'");
    }
}
