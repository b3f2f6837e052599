// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import net.statemesh.load.SteadyRequests;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that serves, but proves no time. */
abstract class NodeJail extends ZoneSubject<EmbeddedZone> {
    NodeJail(EmbeddedZone zone) {
        super(zone);
    }

    @Test
    @Timeout(900)
    void nodeWithoutProofsIsJailedLosesItsWorkWithoutAFailedRequestAndComesBack() throws InterruptedException {
        epochs().until(
                        () -> zone.admin().statemesh("towers", "-o", "json").json(),
                        all -> all.findValuesAsText("elected").equals(List.of("true", "true", "true")));
        assertThat(new ElectionLog(zone).firstEpochWithNodes(3)).isBetween(1L, 2L);
        String node = awaitReady(Zone.EXAMPLE, 2).getFirst();
        long epoch = awaitNewEpoch(node);
        zone.stopTower(node);

        try (SteadyRequests requests = zone.requests(zone.url(Zone.EXAMPLE))) {
            JsonNode jailed = epochs().until(
                            () -> status(node), status -> status.path("jailed").asBoolean());
            assertJailedAtTheFirstJudgementThatItFailed(jailed, epoch);
            await().untilAsserted(() ->
                    assertThat(Replicas.readyOn(zone, Zone.EXAMPLE)).hasSize(2).doesNotContain(node));
            awaitAnswers(requests);
            requests.finish();
            assertThat(requests.failures()).isEmpty();
        }
        assertThat(zone.admin().ok("node", "status", node)).contains("Jailed", "are needed", "start its Tower Service");
        assertThat(zone.admin().ok("node", "list")).contains("Ready,jailed");
        assertThat(Replicas.events(zone, "NodeDrained", Zone.EXAMPLE)).contains("the chain: it is jailed");
        placementFollowsTheLastSetWhileTheChainIsAway(node);

        zone.startNode(node);
        epochs().until(() -> status(node).path("elected").asBoolean());
        await().untilAsserted(() -> assertThat(zone.admin().ok("node", "list")).doesNotContain("jailed", "unelected"));
        ok("apps", "scale", Zone.EXAMPLE, "5");
        assertThat(awaitReady(Zone.EXAMPLE, 5)).contains(node);
        assertThat(zone.admin().ok("node", "history", node)).contains("NodeJailed", "NodeElected");
        JsonNode earnings =
                zone.admin().statemesh("node", "earnings", node, "-o", "json").json();
        // Proofs before the zone's first attestation earn nothing.
        BigDecimal rewardedProofs = new BigDecimal(earnings.path("earnedWei").asText()).movePointLeft(16);
        assertThat(rewardedProofs.longValueExact())
                .isBetween(
                        earnings.path("proofs").asLong() / 2,
                        earnings.path("proofs").asLong());
    }

    /** That of the epoch in which it was stopped, unless it had proven more than half of that by then. */
    private static void assertJailedAtTheFirstJudgementThatItFailed(JsonNode jailed, long stoppedIn) {
        JsonNode judged = jailed.path("judged");
        assertThat(2 * judged.path("run").asInt())
                .isLessThanOrEqualTo(judged.path("slots").asInt());
        assertThat(judged.path("epoch").asLong())
                .isEqualTo(judged.path("proofs").asInt() > 0 ? stoppedIn : stoppedIn + 1);
    }

    private void placementFollowsTheLastSetWhileTheChainIsAway(String jailed) {
        zone.signal("validator-1", "-STOP");
        try {
            zone.killLeadingMaster();
            await().untilAsserted(() -> ok("apps", "scale", Zone.EXAMPLE, "4"));
            assertThat(awaitReady(Zone.EXAMPLE, 4)).doesNotContain(jailed);
            assertThat(ok("apps", "explain", Zone.EXAMPLE)).contains("TowerHeight", "jailed");
        } finally {
            zone.signal("validator-1", "-CONT");
        }
    }

    private long awaitNewEpoch(String node) {
        long running = status(node).path("epoch").asLong();
        return epochs().until(() -> status(node).path("epoch").asLong(), epoch -> epoch > running);
    }

    private JsonNode status(String node) {
        return zone.admin().statemesh("node", "status", node, "-o", "json").json();
    }

    private static ConditionFactory epochs() {
        return await().atMost(Duration.ofMinutes(4)).pollInterval(Duration.ofSeconds(3));
    }
}
