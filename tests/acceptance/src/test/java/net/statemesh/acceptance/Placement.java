// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Where replicas go on three nodes of two operators, of which each has room for one that is large. */
abstract class Placement extends ZoneSubject<Zone> {
    private static final String URGENT = "urgent";
    private static final List<String> NAMES =
            List.of("batch", "siren", "block", "crew", "wide", "beside", "alone", "picky");

    /** Three quarters of a node's processors. */
    private final String large;

    private final String image;
    private final List<String> nodes;

    Placement(Zone zone) {
        super(zone);
        image = image();
        nodes = zone.nodes();
        String cores = zone.admin()
                .kubectl("get", "node", nodes.getFirst(), "-o", "jsonpath={.status.allocatable.cpu}")
                .succeeded();
        int millis = cores.endsWith("m")
                ? Integer.parseInt(cores.substring(0, cores.length() - 1))
                : 1_000 * Integer.parseInt(cores);
        large = millis * 2 / 3 + "m";
    }

    @BeforeAll
    final void makeProject() {
        zone.createProject(URGENT, "--highest-priority", "High");
        zone.shareImagesWith(URGENT);
    }

    @AfterAll
    final void deleteProject() {
        zone.admin().ok("projects", "delete", URGENT, "--yes");
    }

    @AfterEach
    final void makeRoom() {
        for (String project : List.of("default", URGENT)) {
            for (JsonNode application : zone.statemesh("apps", "list", "--project", project, "-o", "json")
                    .json()) {
                String name = application.path("name").asText();
                if (NAMES.contains(name)) {
                    ok("apps", "delete", name, "--project", project, "--yes");
                }
            }
        }
        await().until(() -> pods("-A", "-l", "statemesh.net/application in (" + String.join(",", NAMES) + ")")
                .isEmpty());
    }

    @Test
    void importantReplicaTakesTheRoomOfALessImportantOneAndEverybodyIsToldWhy() {
        ok("deploy", "batch", "--image", image, "--cpu", large, "--replicas", "3", "--priority", "Low");
        ok("deploy", "siren", "--image", image, "--cpu", large, "--priority", "High", "--project", URGENT);

        JsonNode event = zone.kubectl(
                        "get", "events", "-n", "default", "--field-selector", "reason=Preempted", "-o", "json")
                .json()
                .at("/items/0");
        assertThat(event.path("message").asText()).contains("to make room for urgent/siren-");
        assertThat(event.at("/involvedObject/name").asText()).startsWith("batch-");
        assertThat(event.at("/metadata/annotations/statemesh.net~1actor").asText())
                .isEqualTo("statemesh:master");
        await().untilAsserted(() -> assertThat(
                        zone.statemesh("apps", "history", "batch").out())
                .contains("Preempted", "statemesh:master", "to make room for urgent/siren-"));

        await().untilAsserted(() -> assertThat(Replicas.readyOn(zone, "batch")).hasSize(2));
        await().untilAsserted(() -> assertThat(refusalsOfTheWaiting("batch"))
                .hasSize(3)
                .allSatisfy((node, filters) -> assertThat(filters).isEqualTo("Cpu")));
        await().untilAsserted(() -> assertThat(ok("apps", "explain", "batch"))
                .contains("Unschedulable", "CPU", "Preempted")
                .contains(nodes));

        ok("apps", "delete", "siren", "--project", URGENT, "--yes");
        await().untilAsserted(() -> assertThat(Replicas.readyOn(zone, "batch")).hasSize(3));
    }

    @Test
    void projectThatMayNotBeImportantIsRefusedAndNothingIsTouched() {
        ok("deploy", "batch", "--image", image, "--cpu", large, "--replicas", "3", "--priority", "Low");
        List<String> before = Replicas.containers(zone, "batch");
        Shell.Result refused =
                zone.statemesh("deploy", "siren", "--image", image, "--cpu", large, "--priority", "High");
        assertThat(refused.exitCode()).as(refused.all()).isEqualTo(1);
        assertThat(refused.err()).contains("SM-ROLLOUT-015", "spec.priority is 'High'", "Low or Normal");
        assertThat(Replicas.containers(zone, "batch")).isEqualTo(before);
    }

    @Test
    void gangIsPlacedWhenThereIsRoomForAllOfItAndNotBefore() {
        ok("deploy", "block", "--image", image, "--cpu", large);
        ok("deploy", "crew", "--image", image, "--cpu", large, "--replicas", "3", "--gang", "--no-wait");
        await().untilAsserted(() -> assertThat(pods("-l", "statemesh.net/application=crew"))
                .hasSize(3)
                .allSatisfy(pod -> {
                    assertThat(pod.at("/spec/nodeName").isMissingNode()).isTrue();
                    assertThat(pod.at("/status/conditions/0/message").asText())
                            .contains("gets nodes for all or none: 2 have or would get one");
                }));

        ok("apps", "delete", "block", "--yes");
        await().untilAsserted(() -> assertThat(Replicas.readyOn(zone, "crew")).isEqualTo(nodes));
    }

    @Test
    void replicasAreSpreadEvenlyOverOperatorsThoughOneHasMoreNodes() {
        ok("deploy", "wide", "--image", image, "--replicas", "6", "--spread", "operator:required");
        List<String> operators = Replicas.readyOn(zone, "wide").stream()
                .map(this::operator)
                .sorted()
                .toList();
        assertThat(operators).containsExactly("alice", "alice", "alice", "bob", "bob", "bob");
        assertThat(zone.admin().ok("node", "list", "-o", "wide")).contains("OPERATOR", "alice", "bob");

        ok("deploy", "beside", "--image", image, "--near", "alone", "--no-wait");
        ok("deploy", "alone", "--image", image, "--apart", "wide:operator:preferred");
        await().untilAsserted(() -> assertThat(Replicas.readyOn(zone, "beside"))
                .isEqualTo(Replicas.readyOn(zone, "alone"))
                .hasSize(1));
    }

    @Test
    void whatNoNodeHasIsExplainedNodeByNode() {
        Shell.Result refused = zone.statemesh("deploy", "picky", "--image", image, "--require", "gpus=1");
        assertThat(refused.exitCode()).as(refused.all()).isEqualTo(2);
        assertThat(refused.err()).contains("no node has a GPU");
        assertThat(refusalsOfTheWaiting("picky"))
                .hasSize(3)
                .allSatisfy((node, filters) -> assertThat(filters).isEqualTo("NodeAffinity"));
        assertThat(ok("apps", "explain", "picky")).contains("no node has a GPU").contains(nodes);

        ok("deploy", "picky", "--require", "gpus=");
        assertThat(Replicas.readyOn(zone, "picky")).hasSize(1);
    }

    private String operator(String node) {
        return zone.admin()
                .kubectl("get", "node", node, "-o", "jsonpath={.metadata.labels.statemesh\\.net/operator}")
                .succeeded();
    }

    /** By node: the filters that refused the replica without a node. */
    private Map<String, String> refusalsOfTheWaiting(String application) {
        Map<String, String> refusals = new TreeMap<>();
        for (JsonNode replica : zone.statemesh("apps", "explain", application, "-o", "json")
                .json()
                .path("replicas")) {
            if (replica.at("/decision/node").asText().isEmpty()) {
                replica.at("/decision/nodes")
                        .properties()
                        .forEach(node -> refusals.put(
                                node.getKey(), node.getValue().at("/filters/0").asText()));
            }
        }
        return refusals;
    }

    private List<JsonNode> pods(String... which) {
        String[] command = new String[which.length + 4];
        System.arraycopy(new String[] {"get", "pods", "-o", "json"}, 0, command, 0, 4);
        System.arraycopy(which, 0, command, 4, which.length);
        return zone.admin().kubectl(command).json().path("items").valueStream().toList();
    }
}
