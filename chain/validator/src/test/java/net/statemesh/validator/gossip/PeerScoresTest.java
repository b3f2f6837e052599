// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerScoresTest {
    private static final Origin PUBLIC = Origin.of(InetAddress.ofLiteral("192.0.2.1"));
    private static final Origin NEIGHBOR = Origin.of(InetAddress.ofLiteral("192.0.2.2"));
    private static final Origin PROXY = Origin.of(InetAddress.ofLiteral("10.0.0.1"));

    private final PeerScores scores = new PeerScores();

    @Test
    void publicHostIsBannedUnderEveryIdUntilTheBanExpires() {
        for (String id : List.of("a", "b", "c")) {
            assertThat(scores.isBanned(id, PUBLIC, 0)).isFalse();
            scores.penalize(id, PUBLIC, PeerScores.MALFORMED_MESSAGE, 0);
        }
        assertThat(scores.isBanned("d", NEIGHBOR, 0)).isFalse();
        assertThat(scores.isBanned("d", PUBLIC, PeerScores.BAN.toMillis() - 1)).isTrue();
        assertThat(scores.isBanned("d", PUBLIC, PeerScores.BAN.toMillis())).isFalse();
    }

    @Test
    void banBehindAProxyAffectsOneNode() {
        scores.penalize("a", PROXY, 100, 0);
        assertThat(scores.isBanned("a", PROXY, 0)).isTrue();
        assertThat(scores.isBanned("b", PROXY, 0)).isFalse();
    }

    @Test
    void rareFaultsNeverAddUp() {
        for (long now = 0; now < 6_000_000; now += 60_000) {
            scores.penalize("a", PUBLIC, PeerScores.INVALID_EVENT, now);
            assertThat(scores.isBanned("a", PUBLIC, now)).isFalse();
        }
    }

    @Test
    void tableIsBounded() {
        for (int i = 0; i <= PeerScores.MAX_ENTRIES; i++) {
            scores.penalize("id-" + i, PROXY, 100, 0);
        }
        assertThat(scores.isBanned("id-0", PROXY, 0)).isFalse();
        assertThat(scores.isBanned("id-1", PROXY, 0)).isTrue();
    }
}
