// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.load.SteadyRequests;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A node without power is replaced and missed by nobody, under a steady stream of requests. */
abstract class NodeLoss extends ZoneSubject<Zone> {
    NodeLoss(Zone zone) {
        super(zone);
    }

    @BeforeAll
    final void oneReplicaOnEveryNode() {
        ok("apps", "scale", Zone.EXAMPLE, "3");
        await().untilAsserted(
                        () -> assertThat(Replicas.readyOn(zone, Zone.EXAMPLE)).isEqualTo(zone.nodes()));
    }

    @AfterAll
    final void twoReplicas() {
        leaveTwoReplicas();
    }

    @Test
    void replicasOfANodeWithoutPowerServeElsewhereAndTheNodeComesBackClean() throws InterruptedException {
        String node = zone.nodes().get(1);
        List<String> before = Replicas.names(zone, Zone.EXAMPLE);
        try (SteadyRequests requests = zone.requests(zone.url(Zone.EXAMPLE))) {
            awaitAnswers(requests);
            assertThat(requests.failures()).isEmpty();

            Instant lost = zone.killNode(node);
            await().pollInterval(Duration.ofMillis(50))
                    .until(() -> conditions(node).contains("NodeDead"));
            Instant verdict = Instant.now();

            await().until(() -> serving().size() == 3 && !serving().contains(node));
            System.out.printf(
                    "node_loss_detected_ms %d serving_again_ms %d%n",
                    Duration.between(lost, verdict).toMillis(),
                    Duration.between(lost, Instant.now()).toMillis());
            awaitAnswers(requests);
            requests.finish();
            assertThat(requests.failures())
                    .as("under way between %s and %s", lost, verdict)
                    .allSatisfy(failure -> {
                        assertThat(failure.sentAt()).isBefore(verdict);
                        assertThat(failure.endedAt()).isAfter(lost);
                    });
        }
        await().untilAsserted(() -> assertThat(events("NodeDead", node)).contains("reached nothing"));

        powerOnAndAwaitReady(node);
        await().until(() -> !events("NodeReturned", node).isEmpty());
        await().untilAsserted(() ->
                assertThat(Replicas.names(zone, Zone.EXAMPLE)).hasSize(3).isNotEqualTo(before));
        ok("apps", "scale", Zone.EXAMPLE, "4");
        await().until(() -> serving().contains(node));
    }

    private List<String> serving() {
        return Replicas.readyOn(zone, Zone.EXAMPLE);
    }

    /** Their reasons: which condition tells of a death depends on who runs the node. */
    private String conditions(String node) {
        return zone.admin()
                .kubectl("get", "node", node, "-o", "jsonpath={.status.conditions[*].reason}")
                .succeeded();
    }

    private String events(String reason, String node) {
        return Replicas.events(zone, reason, node);
    }
}
