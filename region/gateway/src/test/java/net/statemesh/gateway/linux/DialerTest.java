// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.statemesh.gateway.plan.PeerPaths;
import net.statemesh.mesh.membership.Endpoint;
import org.junit.jupiter.api.Test;

class DialerTest {
    private static final Endpoint FIRST = Endpoint.parse("192.0.2.1:21840");
    private static final Endpoint SECOND = Endpoint.parse("192.0.2.2:21840");
    private static final Endpoint RELAY = Endpoint.parse("10.139.255.255:30132");
    private static final PeerPaths PATHS = new PeerPaths(List.of(FIRST, SECOND), Map.of(RELAY, "c"));

    private final Dialer dialer = new Dialer(false);
    private Endpoint current = FIRST;
    private long received;

    @Test
    void aWorkingTunnelStaysEvenAtAnUnlistedAddress() {
        current = Endpoint.parse("192.0.2.9:4000");

        assertThat(lostSeconds(1_000, current)).isZero();
    }

    @Test
    void anotherCandidateIsTriedBeforeARelay() {
        assertThat(lostSeconds(10, SECOND, RELAY)).isOne();
        assertThat(current).isEqualTo(SECOND);
    }

    @Test
    void silenceIsReportedBeforeTheSessionRestarts() {
        lostSeconds(5, FIRST);
        lostSeconds(2);

        assertThat(dialer.isSilent()).isTrue();
        assertThat(received).isPositive();
    }

    @Test
    void aRelayedTunnelRarelyTriesDirectPathsAndKeepsOneThatWorks() {
        lostSeconds(1_000, RELAY);
        assertThat(lostSeconds(3_000, RELAY)).isBetween(1, 5);

        lostSeconds(610, RELAY, FIRST);
        assertThat(current).isEqualTo(FIRST);
    }

    private int lostSeconds(int seconds, Endpoint... working) {
        int lost = 0;
        for (int i = 0; i < seconds; i++) {
            if (List.of(working).contains(current)) {
                received++;
            } else {
                lost++;
            }
            dialer.poll(current, received, PATHS).ifPresent(endpoint -> {
                current = endpoint;
                received = 0;
            });
        }
        return lost;
    }
}
