// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.drain.RefusalController;
import net.statemesh.zone.event.EventRecorder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The settings that operators publish on their nodes' Leases. */
@Tag("slow")
class MasterOperatorTest extends MasterFixture {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

    private void publish(String node, String key, String value) {
        zone.kubelet()
                .annotateLease(
                        node,
                        Map.of(OperatorSettings.ANNOTATION, new OperatorSettings(Map.of(key, value)).published()));
    }

    private List<String> nodesOf(String name) {
        return zone.pods(name).stream().map(pod -> pod.getSpec().getNodeName()).toList();
    }

    private String deploy(String image) {
        zone.deploy(project, "shop", web(image).drainSeconds(0).build());
        await().until(() -> StatusConditions.isReady(zone.pods(project).getFirst()));
        return nodesOf(project).getFirst();
    }

    private NodeUse.Stage stage(String node) {
        return NodeUse.of(zone.admin().nodes().withName(node).get()).stage();
    }

    @AfterEach
    void clearSettings() {
        NODES.forEach(node -> publish(node, "egress", ""));
    }

    @Test
    void refusedReplicaServesUntilAnotherNodeAcceptsIt() {
        String first = deploy("web:1");
        List<String> others = NODES.stream().filter(node -> !node.equals(first)).toList();

        // A new master has read all Leases before it schedules.
        zone.killMaster();
        others.forEach(node -> publish(node, "refuse-images", "web"));
        publish(first, "refuse-projects", project);
        zone.startMaster();
        await().untilAsserted(
                        () -> assertThat(zone.pods(project).toString()).contains("closed to this project or image"));
        assertThat(zone.pods(project)).anyMatch(StatusConditions::isReady);

        zone.addProject("neighbour", ProjectSpec.ownedBy("bob"));
        zone.deploy("neighbour", "shop", web("web:1").build());
        await().untilAsserted(() -> assertThat(nodesOf("neighbour")).containsExactly(first));

        publish(others.getLast(), "refuse-images", "web:2");
        await().untilAsserted(() -> assertThat(nodesOf(project)).containsExactly(others.getLast()));
    }

    @Test
    void nodeWhoseLeaseLostItsSettingsGetsNoPodUntilItPublishes() {
        zone.killMaster();
        for (String node : NODES) {
            zone.admin()
                    .nodes()
                    .withName(node)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\":{\"annotations\":{\"" + OperatorSettings.PUBLISHES_ANNOTATION
                                    + "\":\"true\"}}}");
            zone.kubelet().annotateLease(node, Map.of());
        }
        zone.startMaster();
        zone.deploy(project, "shop", web("lost:1").build());
        await().untilAsserted(
                        () -> assertThat(zone.pods(project).toString()).contains("without valid operator settings"));

        publish("node-2", "egress", "");
        await().untilAsserted(() -> assertThat(nodesOf(project)).containsExactly("node-2"));
    }

    @Test
    void replicaLeavesANodeThatIsOverItsLimit() {
        String first = deploy("big:1");
        publish(first, "disk-state", "exceeded");
        await().untilAsserted(() ->
                assertThat(nodesOf(project)).singleElement().isNotNull().isNotEqualTo(first));
    }

    @Test
    void refusedPodThatCannotMoveIsTerminatedAtTheDeadline() {
        String first = deploy("stuck:1");
        zone.killMaster();
        publish(first, "refuse-projects", project);
        AtomicLong hours = new AtomicLong();
        try (KubernetesClient client = zone.masterClient();
                ZoneCache cache = new ZoneCache(client);
                EventRecorder events = new EventRecorder(client, "test", Clock.systemUTC())) {
            cache.start().join();
            try (var _ = new RefusalController(
                    client, cache, events, () -> Instant.EPOCH.plus(Duration.ofHours(hours.incrementAndGet())))) {
                await().until(() -> zone.pods(project).isEmpty() && reasons().contains(Reason.REFUSED_BY_OPERATOR));
            }
        } finally {
            zone.startMaster();
        }
    }

    @Test
    void pauseDrainsTheNodeAndEndsByItself() {
        String first = deploy("calm:1");
        publish(first, "paused-until", Instant.now().plusSeconds(3600).toString());
        await().until(() -> stage(first) == NodeUse.Stage.DRAINED);
        assertThat(nodesOf(project)).isNotEmpty().doesNotContain(first);
        assertThat(NodeUse.ignoringPause(zone.admin().nodes().withName(first).get())
                        .isOpen())
                .isTrue();

        publish(first, "paused-until", Instant.now().plusSeconds(1).toString());
        await().until(() -> stage(first) == NodeUse.Stage.OPEN);
    }
}
