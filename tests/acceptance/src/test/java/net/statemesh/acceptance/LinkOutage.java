// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import net.statemesh.load.SteadyRequests;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * A node behind a cut link is left alone, under a steady stream of requests. How long the link is cut is said by the system property
 * {@code statemesh.cut.seconds}: 10, fifty heartbeats that the master misses, unless it is given.
 */
abstract class LinkOutage extends ZoneSubject<EmbeddedZone> {
    private static final long CUT_SECONDS = Long.getLong("statemesh.cut.seconds", 10);
    private static final String NODE = "node-3";

    LinkOutage(EmbeddedZone zone) {
        super(zone);
    }

    @BeforeAll
    final void oneReplicaOnEveryNode() {
        ok("apps", "scale", Zone.EXAMPLE, "3");
        await().until(() -> serving().equals(zone.nodes()));
    }

    @AfterAll
    final void twoReplicas() {
        leaveTwoReplicas();
    }

    @Test
    void nothingIsTouchedOnANodeWhoseLinkToTheMasterIsCut() {
        List<String> before = Replicas.containers(zone);
        String deaths = Replicas.events(zone, "NodeDead", NODE);
        try (SteadyRequests requests = zone.requests(zone.url(Zone.EXAMPLE))) {
            awaitAnswers(requests);
            zone.admin().ok("dev", "node", "isolate", NODE, "--from", "master");
            await().until(() -> readiness().equals("NodeLinkCut"));
            long cut = requests.answered();
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(LIMIT.plusSeconds(CUT_SECONDS))
                    .failFast(() -> assertThat(readiness()).isEqualTo("NodeLinkCut"))
                    .until(() -> requests.answered() > cut + CUT_SECONDS * Zone.REQUESTS_PER_SECOND);
            assertThat(readiness()).isEqualTo("NodeLinkCut");
            assertThat(Replicas.containers(zone)).isEqualTo(before);
            assertThat(serving()).isEqualTo(zone.nodes());

            zone.startNode(NODE);
            zone.admin()
                    .kubectl(
                            "wait",
                            "node/" + NODE,
                            "--for=condition=Ready=true",
                            "--timeout=" + LIMIT.toSeconds() + "s")
                    .succeeded();
            awaitAnswers(requests);
            System.out.println("link to the master cut for " + CUT_SECONDS + " s, requests "
                    + requests.outcomes().size() + ", failed "
                    + requests.failures().size());
            assertThat(requests.failures()).isEmpty();
        }
        assertThat(Replicas.containers(zone)).isEqualTo(before);
        assertThat(Replicas.events(zone, "NodeDead", NODE)).isEqualTo(deaths);
    }

    private List<String> serving() {
        return Replicas.readyOn(zone, Zone.EXAMPLE);
    }

    private String readiness() {
        return zone.admin()
                .kubectl("get", "node", NODE, "-o", "jsonpath={.status.conditions[?(@.type=='Ready')].reason}")
                .succeeded();
    }
}
