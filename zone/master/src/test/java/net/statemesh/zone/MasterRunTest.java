// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.Task;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunPhase;
import net.statemesh.api.run.RunSpec;
import org.junit.jupiter.api.Test;

/** Runs with a real API server. */
class MasterRunTest extends MasterFixture {
    private Resource<Run> start(String application, String image) {
        Run run = new Run();
        run.setMetadata(
                new ObjectMetaBuilder().withNamespace(project).withName("once").build());
        run.setSpec(new RunSpec(
                application,
                null,
                image,
                List.of("work"),
                List.of(EnvVariable.of("B", "new")),
                null,
                null,
                null,
                null,
                null,
                null));
        zone.admin().resource(run).create();
        return zone.admin().resource(run);
    }

    /** With a volume, too: superfly/flyctl#1752. */
    @Test
    void runOfAnApplicationHasItsContainerAndIsNoReplica() {
        zone.deploy(
                project,
                "shop",
                web("shop:1")
                        .containers(List.of(container("shop:1")
                                .withEnv(List.of(EnvVariable.of("A", "1"), EnvVariable.of("B", "old")))))
                        .volumes(List.of(new Mounts.Volume("data", "/data", new Quantity("1Gi"), null, false)))
                        .build());
        awaitPhase("shop", Phase.SERVING);
        Resource<Run> run = start("shop", null);
        await().until(() -> run.get().state().phase() == RunPhase.SUCCEEDED);
        Pod pod = zone.admin().pods().inNamespace(project).withName("once").get();
        Container container = pod.getSpec().getContainers().getFirst();
        assertThat(container.getImage()).isEqualTo("shop:1");
        assertThat(container.getCommand()).containsExactly("work");
        assertThat(container.getEnv()).extracting(EnvVar::getValue).endsWith("1", "new");
        assertThat(container.getReadinessProbe()).isNull();
        assertThat(pod.getSpec().getVolumes())
                .extracting(volume -> volume.getPersistentVolumeClaim().getClaimName())
                .containsExactly("shop-data");
        assertThat(pod.getSpec().getReadinessGates()).isNotEmpty();
        assertThat(pod.getMetadata().getLabels()).containsEntry(Labels.APPLICATION, "shop");
        assertThat(zone.application(project, "shop").getStatus().replicaStatuses())
                .hasSize(1);
    }

    @Test
    void cancelledRunKeepsItsPodForTheOutput() {
        Resource<Run> run = start(null, "deaf:1");
        await().until(() -> run.get().state().phase() == RunPhase.RUNNING);
        run.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancelled\":true}}");
        await().until(() -> Reason.RUN_CANCELLED.equals(run.get().state().reason()));
        assertThat(podNames()).containsExactly("once");
        run.delete();
        await().until(() -> podNames().isEmpty());
    }

    @Test
    void runOfNoApplicationDoesNotKeepItsProjectFromBeingDeleted() {
        Resource<Run> run = start(null, "deaf:1");
        await().until(() -> run.get().state().phase() == RunPhase.RUNNING);
        zone.admin().resource(zone.project(project)).delete();
        await().untilAsserted(() -> assertThat(zone.project(project)).isNull());
        assertThat(run.get()).isNull();
        assertThat(podNames()).isEmpty();
    }

    @Test
    void releaseWhoseCommandFailsGivesWayBeforeAnyOfItsReplicasStarts() {
        zone.deploy(
                project,
                "shop",
                web("shop:1").releaseCommand(Task.of("migrate")).build());
        awaitPhase("shop", Phase.SERVING);
        zone.change(
                project,
                "shop",
                spec -> spec.toBuilder()
                        .containers(List.of(container("crash:2")))
                        .build());
        await().untilAsserted(() -> assertThat(
                        condition(project, "shop", ConditionTypes.ROLLED_BACK).reason())
                .isEqualTo(Reason.RELEASE_COMMAND_FAILED));
        assertThat(zone.application(project, "shop")
                        .getStatus()
                        .release()
                        .failure()
                        .logLines())
                .containsExactly("no such table: users");
        assertThat(zone.pods(project))
                .filteredOn(pod -> !Run.isPodOfOne(pod))
                .extracting(pod -> pod.getSpec().getContainers().getFirst().getImage())
                .containsExactly("shop:1");
        await().untilAsserted(() -> assertThat(reasons()).contains(Reason.RUN_FAILED, Reason.ROLLED_BACK));
    }
}
