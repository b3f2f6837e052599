// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.host.NodeAddresses;
import org.junit.jupiter.api.Test;

class GatewayChoiceTest {
    private static final ZoneAddresses ZONE = ZoneAddresses.DEFAULT;
    private static final Ipv4Range FIRST = ZONE.controlAddress(0);
    private static final Ipv4Range SECOND = ZONE.controlAddress(1);
    private static final Ipv4Range EDGE = ZONE.edgeAddress(0);
    private static final Ipv4Range FIXED = Ipv4Range.of("203.0.113.50");

    private final GatewayChoice choice =
            new GatewayChoice(new NodeAddresses(ZONE, ZONE.nodeAddress(0), ZONE.podRange(0)));

    @Test
    void workingGatewayIsLeftOnlyForAnEdgeMachine() {
        hear(0, 10, FIRST, SECOND);
        assertThat(after(FIRST, 10)).contains(FIRST);
        assertThat(after(SECOND, 10)).contains(SECOND);
        hear(10, 10, EDGE);
        assertThat(after(FIRST, 10)).contains(EDGE);
        assertThat(choice.resolvers(10_000)).containsExactly(FIRST.toString(), SECOND.toString());
    }

    @Test
    void silentGatewayStaysUntilAnotherHasBeenHeardForAWhile() {
        assertThat(after(FIRST, 100)).contains(FIRST);
        hear(100, 101, SECOND);
        assertThat(after(FIRST, 101)).contains(FIRST);
        hear(102, 105, SECOND);
        assertThat(after(FIRST, 105)).contains(SECOND);
    }

    @Test
    void fixedAddressFollowsItsHolderButNoNode() {
        Announcement holds = Announcement.decode(ByteBuffer.wrap(new Announcement(Set.of(FIXED)).encode()))
                .orElseThrow();
        hear(0, 10, EDGE);
        choice.announced(ZONE.nodeAddress(1), holds, 10_000);
        assertThat(choice.choose(Optional.of(FIXED), Optional.empty(), 10_000)).isEmpty();
        choice.announced(SECOND, holds, 10_000);
        assertThat(choice.choose(Optional.of(FIXED), Optional.of(EDGE), 10_000)).contains(SECOND);
    }

    private Optional<Ipv4Range> after(Ipv4Range current, long second) {
        return choice.choose(Optional.empty(), Optional.of(current), second * 1000);
    }

    private void hear(long fromSecond, long toSecond, Ipv4Range... gateways) {
        for (long second = fromSecond; second <= toSecond; second++) {
            for (Ipv4Range gateway : gateways) {
                choice.announced(gateway, new Announcement(Set.of()), second * 1000);
            }
        }
    }
}
