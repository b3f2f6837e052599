// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeLife;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StatefulSetPlannerTest {
    private final World world = new World(1);

    private static String spec(int replicas, String image) {
        return "replicas: " + replicas
                + ", serviceName: db, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}, "
                + "volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}], "
                + World.podsOf(image);
    }

    private static void change(World world, Consumer<StatefulSetSpec> change) {
        world.api.edit(StatefulSet.class, "db", set -> change.accept(set.getSpec()));
    }

    private void start(String spec) {
        world.add(StatefulSet.class, "db", spec);
        world.settle();
    }

    private void apply(Consumer<StatefulSetSpec> change) {
        change(world, change);
        world.settle();
    }

    private List<String> images() {
        return world.all(Pod.class).stream().map(World::image).toList();
    }

    private List<String> claims() {
        return world.all(PersistentVolumeClaim.class).stream()
                .map(Metadata::name)
                .toList();
    }

    @Test
    @Tag("simulation")
    void namesOrderAndDisksHoldWhileNodesAreCutOffAndMastersDie() {
        for (int seed = 0; seed < 25; seed++) {
            World zone = new World(seed);
            String which = "seed " + seed;
            zone.add(StatefulSet.class, "db", spec(3, "v0"));
            zone.stir(100);
            String node = zone.pick(World.NODES);
            zone.lives.put(node, NodeLife.DEAD);
            // they run on until their node is fenced
            List<Pod> cutOff = zone.all(Pod.class).stream()
                    .filter(pod -> node.equals(pod.getSpec().getNodeName()))
                    .toList();
            zone.invariant = () -> cutOff.forEach(old -> assertThat(zone.fenced.contains(node)
                            || zone.api
                                    .find(Pod.class, "", Metadata.name(old))
                                    .map(Metadata::uid)
                                    .equals(Optional.of(Metadata.uid(old))))
                    .as(which)
                    .isTrue());
            change(zone, spec -> World.setImage(spec.getTemplate(), "v1"));
            change(zone, spec -> spec.setReplicas(1 + zone.random.nextInt(4)));
            zone.stir(150);
            zone.fenced.add(node);
            change(zone, spec -> spec.setReplicas(4));
            zone.stir(150);
            zone.settle();

            assertThat(zone.all(Pod.class))
                    .as(which)
                    .extracting(Metadata::name)
                    .containsExactly("db-0", "db-1", "db-2", "db-3");
            assertThat(zone.all(Pod.class))
                    .as(which)
                    .allMatch(pod -> World.image(pod).equals("v1")
                            && !pod.getSpec().getNodeName().equals(node));
            assertThat(zone.made(PersistentVolumeClaim.class))
                    .as(which)
                    .extracting(Metadata::name)
                    .containsExactly("data-db-0", "data-db-1", "data-db-2", "data-db-3");
            assertThat(zone.made(Pod.class))
                    .as(which)
                    .allMatch(pod -> pod.getSpec()
                            .getVolumes()
                            .getFirst()
                            .getPersistentVolumeClaim()
                            .getClaimName()
                            .equals("data-" + pod.getSpec().getHostname()));
        }
    }

    @Test
    @Tag("simulation")
    void updateGoesFromTheHighestDownAndLacksOnePodAtATime() {
        for (int seed = 0; seed < 10; seed++) {
            World zone = new World(seed);
            zone.add(StatefulSet.class, "db", spec(3, "v0") + (seed % 2 == 0 ? "" : ", podManagementPolicy: Parallel"));
            zone.settle();
            zone.invariant = () -> assertThat(zone.livePods().stream()
                            .filter(StatusConditions::isReady)
                            .count())
                    .isGreaterThanOrEqualTo(2);
            change(zone, spec -> World.setImage(spec.getTemplate(), "v1"));
            zone.stir(300);
            zone.settle();

            assertThat(zone.made(Pod.class))
                    .as("seed " + seed)
                    .extracting(Metadata::name)
                    .containsExactly("db-0", "db-1", "db-2", "db-2", "db-1", "db-0");
            StatefulSetStatus status = zone.get(StatefulSet.class, "db").getStatus();
            assertThat(status.getCurrentRevision()).isEqualTo(status.getUpdateRevision());
        }
    }

    @Test
    void scalingDownHaltsWhileSeveralPodsDoNotServe() {
        start(spec(3, "v0"));
        Consumer<String> ready = status -> world.livePods()
                .forEach(pod -> world.api.edit(
                        Pod.class,
                        Metadata.name(pod),
                        changed ->
                                changed.getStatus().getConditions().getFirst().setStatus(status)));
        ready.accept("False");
        apply(spec -> spec.setReplicas(0));
        assertThat(images()).hasSize(3);

        ready.accept("True");
        world.settle();
        assertThat(world.notes)
                .filteredOn(note -> note.reason().equals("SuccessfulDelete"))
                .extracting(note -> note.message().split(" ", -1)[2])
                .containsExactly("db-2", "db-1", "db-0");
    }

    @Test
    void podsBelowThePartitionReturnInTheirOldRevision() {
        start(spec(3, "v0"));
        apply(spec -> {
            spec.getUpdateStrategy().getRollingUpdate().setPartition(2);
            World.setImage(spec.getTemplate(), "v1");
        });
        world.api.delete(world.get(Pod.class, "db-0"), false);
        world.settle();

        assertThat(images()).containsExactly("v0", "v0", "v1");
    }

    /** kubernetes/kubernetes#67250: the broken pod had to be deleted by hand. */
    @Test
    void goingBackFromAnImageThatDoesNotStartNeedsNoHelp() {
        start(spec(3, "v0"));
        apply(spec -> World.setImage(spec.getTemplate(), "bad"));
        assertThat(images()).containsExactly("v0", "v0", "bad");
        apply(spec -> World.setImage(spec.getTemplate(), "v0"));

        assertThat(images()).containsExactly("v0", "v0", "v0");
        assertThat(world.made(Pod.class)).hasSize(5);
        assertThat(world.all(ControllerRevision.class))
                .extracting(ControllerRevision::getRevision)
                .containsExactlyInAnyOrder(2L, 3L);
    }

    /** kubernetes/kubernetes#60164 and #88896: the same with the very first image. */
    @Test
    void firstImageThatDoesNotStartCanBeCorrected() {
        start(spec(2, "bad"));
        assertThat(images()).containsExactly("bad");
        apply(spec -> World.setImage(spec.getTemplate(), "v1"));

        assertThat(images()).containsExactly("v1", "v1");
    }

    @Test
    void claimsStayUnlessThePolicySaidOtherwiseWhenTheirPodWent() {
        start(spec(3, "v0"));
        apply(spec -> spec.setReplicas(2));
        apply(spec -> spec.setPersistentVolumeClaimRetentionPolicy(
                new StatefulSetPersistentVolumeClaimRetentionPolicy("Delete", "Delete")));
        world.api.delete(world.get(Pod.class, "db-0"), false);
        apply(spec -> spec.setReplicas(1));
        assertThat(claims()).containsExactly("data-db-0", "data-db-2");
        assertThat(world.made(PersistentVolumeClaim.class)).hasSize(3);

        world.api.delete(world.get(StatefulSet.class, "db"), false);
        world.settle();
        assertThat(claims()).isEmpty();
    }

    @Test
    void deletedSetLeavesItsClaimsByDefault() {
        start(spec(2, "v0") + ", ordinals: {start: 5}");
        world.api.delete(world.get(StatefulSet.class, "db"), false);
        world.settle();

        assertThat(claims()).containsExactly("data-db-5", "data-db-6");
    }

    @Test
    void drainWaitsForTheBudget() {
        start(spec(2, "v0"));
        world.add(PodDisruptionBudget.class, "all", "minAvailable: 2, selector: {matchLabels: {app: a}}");
        String node = world.get(Pod.class, "db-0").getSpec().getNodeName();
        world.drained.add(node);
        world.settle();
        assertThat(world.made(Pod.class)).hasSize(2);
        assertThat(world.reasons()).contains(Reason.EVICTION_WAITS);

        world.api.edit(
                PodDisruptionBudget.class, "all", budget -> budget.getSpec().setMinAvailable(new IntOrString(1)));
        world.settle();
        assertThat(world.all(Pod.class))
                .hasSize(2)
                .noneMatch(pod -> pod.getSpec().getNodeName().equals(node));
    }
}
