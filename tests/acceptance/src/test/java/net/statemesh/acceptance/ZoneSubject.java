// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.load.SteadyRequests;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

/**
 * One subject, tested on a zone that other subjects are tested on as well: what a test makes it removes, and what it ends it starts
 * again.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Timeout(600)
abstract class ZoneSubject<Z extends Zone> {
    static final Duration LIMIT = Duration.ofMinutes(2);

    private static final Duration LOOK = Duration.ofMillis(500);

    final Z zone;

    ZoneSubject(Z zone) {
        this.zone = zone;
    }

    /** Most looks are a command: more of them would take the processors from what is waited for. */
    static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT).pollInterval(LOOK);
    }

    /** Until two more seconds' worth of requests were answered. */
    static void awaitAnswers(SteadyRequests requests) {
        long wanted = requests.answered() + 2 * Zone.REQUESTS_PER_SECOND;
        await().until(() -> requests.answered() >= wanted);
    }

    /** The output of an owner's command that must succeed. */
    final String ok(String... arguments) {
        return zone.statemesh(arguments).succeeded();
    }

    /** Until so many replicas are ready; gives their nodes, one for each. */
    final List<String> awaitReady(String application, int replicas) {
        await().untilAsserted(
                        () -> assertThat(Replicas.readyOn(zone, application)).hasSize(replicas));
        return Replicas.readyOn(zone, application);
    }

    /**
     * Starts a node that lost its power, and waits until it reports that it is ready. {@code kubectl wait} would return
     * too early: a kubelet's last Ready condition outlasts a short outage, and the new kubelet can report NotReady first.
     */
    final void powerOnAndAwaitReady(String node) {
        JsonNode stale = readyCondition(getNode(node));
        zone.startNode(node);
        await().untilAsserted(() -> {
            JsonNode current = getNode(node);
            assertThat(readyCondition(current)).isNotEqualTo(stale);
            assertThat(readyCondition(current).path("status").asText()).isEqualTo("True");
            assertThat(current.at("/spec/taints").findValuesAsText("key"))
                    .noneMatch(key -> key.startsWith("node.kubernetes.io/"));
        });
    }

    private JsonNode getNode(String name) {
        return zone.admin().kubectl("get", "node", name, "-o", "json").json();
    }

    private static JsonNode readyCondition(JsonNode node) {
        return node.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals("Ready"))
                .findFirst()
                .orElseThrow();
    }

    /** As the example was found. Waits for the others to end: where replicas still are, the next ones are rather not placed. */
    final void leaveTwoReplicas() {
        ok("apps", "scale", Zone.EXAMPLE, "2");
        await().untilAsserted(
                        () -> assertThat(Replicas.names(zone, Zone.EXAMPLE)).hasSize(2));
    }

    /** Deletes applications as the owner, and waits until their replicas have ended. */
    final void delete(String... applications) {
        deleteAs(zone.owner(), applications);
    }

    final void deleteAs(Actor actor, String... applications) {
        for (String application : applications) {
            actor.ok("apps", "delete", application, "--yes");
        }
        await().until(() -> Stream.of(applications)
                .allMatch(application -> Replicas.names(zone, application).isEmpty()));
    }

    final void assertServes(String url) {
        await().untilAsserted(() -> assertThat(zone.curl(url, "-f").succeeded()).contains("Hello from StateMesh"));
    }

    /** A folder with a page. */
    static String site(Path folder, String page) {
        try {
            Files.writeString(Files.createDirectories(folder).resolve("index.html"), page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return folder.toString();
    }

    /** Image of the example: busybox that serves pages, behind an init. */
    final String image() {
        return zone.kubectl("get", "application", Zone.EXAMPLE, "-o", "jsonpath={.spec.containers[0].image}")
                .succeeded();
    }
}
