// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import net.statemesh.load.SteadyRequests;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A process of the control plane is away for a while and then back, under a steady stream of requests: the master, API server
 * included, or the agent of a node that lives. How long is said by the system property {@code statemesh.outage.seconds}: 20 unless
 * it is given.
 */
abstract class ProcessOutage extends ZoneSubject<EmbeddedZone> {
    private static final Duration LOOK = Duration.ofSeconds(2);
    /** After the return: long enough for controllers to do what they should not. */
    private static final long SECONDS_AFTERWARDS = 15;

    private static final long OUTAGE_SECONDS = Long.getLong("statemesh.outage.seconds", 20);

    ProcessOutage(EmbeddedZone zone) {
        super(zone);
    }

    @BeforeAll
    final void oneReplicaOnEveryNode() {
        ok("apps", "scale", Zone.EXAMPLE, "3");
        await().until(() -> Replicas.readyOn(zone, Zone.EXAMPLE).equals(zone.nodes()));
    }

    @AfterAll
    final void twoReplicas() {
        leaveTwoReplicas();
    }

    @Test
    void frozenMasterFailsNoRequestAndChangesNothingAfterwards() throws InterruptedException {
        List<String> before = objects("pods,applications,releases,projects");
        underLoad("master", requests -> {
            zone.signal("master", "-STOP");
            try {
                awaitRequestsOf(OUTAGE_SECONDS, requests);
            } finally {
                zone.signal("master", "-CONT");
            }
        });
        assertThat(objects("pods,applications,releases,projects")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-1", "node-2", "node-3"})
    void frozenAgentOfANodeThatLivesIsAwayAndNothingElseHappens(String node) throws InterruptedException {
        List<String> before = objects("pods,releases,projects");
        underLoad("frozen agent of " + node, requests -> {
            zone.signal("agent-" + node, "-STOP");
            try {
                assertIsAwayAllTheTime(node, requests);
            } finally {
                zone.signal("agent-" + node, "-CONT");
            }
            awaitReady(node);
        });
        assertThat(objects("pods,releases,projects")).isEqualTo(before);
    }

    @Test
    void deadAgentOfANodeThatLivesIsAwayAndNothingElseHappens() throws InterruptedException {
        List<String> before = objects("pods,releases,projects");
        underLoad("dead agent of node-2", requests -> {
            // it would start the agent again at once
            zone.signal("supervisor", "-STOP");
            try {
                zone.signal("agent-node-2", "-KILL");
                assertIsAwayAllTheTime("node-2", requests);
            } finally {
                zone.signal("supervisor", "-CONT");
            }
            awaitReady("node-2");
        });
        assertThat(objects("pods,releases,projects")).isEqualTo(before);
    }

    private interface Outage {
        void happen(SteadyRequests requests);
    }

    private void underLoad(String what, Outage outage) throws InterruptedException {
        List<String> containers = Replicas.containers(zone);
        try (SteadyRequests requests = zone.requests(zone.url(Zone.EXAMPLE))) {
            awaitAnswers(requests);
            outage.happen(requests);
            zone.awaitWorking();
            awaitRequestsOf(SECONDS_AFTERWARDS, requests);
            requests.finish();
            System.out.println("outage of " + what + " " + OUTAGE_SECONDS + " s, requests "
                    + requests.outcomes().size() + ", failed "
                    + requests.failures().size());
            assertThat(requests.failures()).isEmpty();
        }
        assertThat(Replicas.containers(zone)).isEqualTo(containers);
    }

    private void awaitRequestsOf(long seconds, SteadyRequests requests) {
        long wanted = requests.outcomes().size() + seconds * Zone.REQUESTS_PER_SECOND;
        await().pollInterval(LOOK)
                .atMost(LIMIT.plusSeconds(seconds))
                .until(() -> requests.outcomes().size() >= wanted);
    }

    private void assertIsAwayAllTheTime(String node, SteadyRequests requests) {
        await().until(() -> readiness(node).equals("Unknown NodeAgentAway"));
        long wanted = requests.outcomes().size() + OUTAGE_SECONDS * Zone.REQUESTS_PER_SECOND;
        await().pollInterval(LOOK)
                .atMost(LIMIT.plusSeconds(OUTAGE_SECONDS))
                .failFast(() -> assertThat(readiness(node)).isEqualTo("Unknown NodeAgentAway"))
                .until(() -> requests.outcomes().size() >= wanted);
    }

    private void awaitReady(String node) {
        await().until(() -> readiness(node).startsWith("True"));
    }

    private String readiness(String node) {
        String ready = "{.status.conditions[?(@.type=='Ready')]";
        return zone.admin()
                .kubectl("get", "node", node, "-o", "jsonpath=" + ready + ".status} " + ready + ".reason}")
                .out();
    }

    /** Kind, name, uid and resource version of these: the same list means that nothing was written. */
    private List<String> objects(String kinds) {
        JsonNode list = zone.admin().kubectl("get", kinds, "-A", "-o", "json").json();
        return list.path("items")
                .valueStream()
                .map(object -> object.path("kind").asText() + " "
                        + object.at("/metadata/name").asText() + " "
                        + object.at("/metadata/uid").asText() + " "
                        + object.at("/metadata/resourceVersion").asText())
                .sorted()
                .toList();
    }
}
