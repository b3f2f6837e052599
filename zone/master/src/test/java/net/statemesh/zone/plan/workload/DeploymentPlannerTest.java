// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.project.Project;
import net.statemesh.zone.scheduler.PodRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DeploymentPlannerTest {
    private final World world = new World(1);

    private static String rolling(int replicas, Object surge, Object unavailable, String image) {
        return "replicas: " + replicas + ", revisionHistoryLimit: 2, progressDeadlineSeconds: 600, "
                + World.podsOf(image) + ", strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: " + surge
                + ", maxUnavailable: " + unavailable + "}}";
    }

    private static void change(World world, Consumer<DeploymentSpec> change) {
        world.api.edit(Deployment.class, "web", deployment -> change.accept(deployment.getSpec()));
    }

    private void deploy(String spec) {
        world.add(Deployment.class, "web", spec);
        world.settle();
    }

    private void roll(String image) {
        change(world, spec -> World.setImage(spec.getTemplate(), image));
        world.settle();
    }

    private String progressing() {
        return world.get(Deployment.class, "web").getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Progressing"))
                .findFirst()
                .orElseThrow()
                .getReason();
    }

    private Map<String, String> revisions() {
        return world.all(ReplicaSet.class).stream()
                .collect(Collectors.toMap(
                        set -> set.getSpec()
                                .getTemplate()
                                .getSpec()
                                .getContainers()
                                .getFirst()
                                .getImage(),
                        set -> Metadata.annotations(set).get("deployment.kubernetes.io/revision")));
    }

    @Test
    void replicaSetWithAValueThatBecameASecretIsDeleted() {
        deploy(rolling(1, 1, 0, "one"));
        for (EnvVar variable : List.of(
                new EnvVar("LICENCE", "visible", null),
                new EnvVarBuilder()
                        .withName("LICENCE")
                        .withNewValueFrom()
                        .withNewSecretKeyRef("key", "licence", false)
                        .endValueFrom()
                        .build())) {
            change(
                    world,
                    spec -> spec.getTemplate()
                            .getSpec()
                            .getContainers()
                            .getFirst()
                            .setEnv(List.of(variable)));
            world.settle();
        }

        assertThat(world.all(ReplicaSet.class)).hasSize(2).asString().doesNotContain("visible");
    }

    @Test
    @Tag("simulation")
    @Tag("slow")
    void rolloutsStayWithinTheirBoundsWhileMastersDieAndWatchesLag() {
        for (int seed = 0; seed < 25; seed++) {
            World zone = new World(seed);
            int replicas = 1 + zone.random.nextInt(5);
            int surge = zone.random.nextInt(3);
            int unavailable = zone.random.nextInt(surge == 0 ? 1 : 0, 3);
            String which = "seed " + seed;
            zone.add(Deployment.class, "web", rolling(replicas, surge, unavailable, "v0"));
            zone.settle();
            zone.invariant = () -> {
                assertThat(zone.livePods().size()).as(which).isLessThanOrEqualTo(replicas + surge);
                assertThat(zone.livePods().stream()
                                .filter(StatusConditions::isReady)
                                .count())
                        .as(which)
                        .isGreaterThanOrEqualTo(replicas - unavailable);
            };
            for (String image : List.of("v1", "bad", "v0", "v2")) {
                change(zone, spec -> World.setImage(spec.getTemplate(), image));
                zone.stir(zone.random.nextInt(150));
            }
            zone.settle();

            assertThat(zone.all(Pod.class))
                    .as(which)
                    .hasSize(replicas)
                    .allMatch(pod -> World.image(pod).equals("v2"));
            assertThat(zone.all(ReplicaSet.class)).as(which).hasSizeLessThanOrEqualTo(3);
        }
    }

    @Test
    @Tag("simulation")
    @Tag("slow")
    void recreateNeverHasTwoVersionsAtATime() {
        for (int seed = 0; seed < 15; seed++) {
            World zone = new World(seed);
            String which = "seed " + seed;
            zone.add(Deployment.class, "web", "replicas: 2, strategy: {type: Recreate}, " + World.podsOf("v0"));
            zone.invariant = () -> assertThat(
                            zone.all(Pod.class).stream().map(World::image).distinct())
                    .as(which)
                    .hasSizeLessThanOrEqualTo(1);
            for (String image : List.of("v1", "v0", "v2")) {
                zone.stir(zone.random.nextInt(80));
                change(zone, spec -> World.setImage(spec.getTemplate(), image));
            }
            zone.settle();

            assertThat(zone.all(Pod.class)).as(which).extracting(World::image).containsExactly("v2", "v2");
        }
    }

    @Test
    void templateThatReturnsGetsItsSetBackUnderTheNextNumber() {
        deploy(rolling(2, 1, 0, "v1"));
        roll("v2");
        change(
                world,
                spec -> spec.getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .setResources(new ResourceRequirements()));
        roll("v1");

        assertThat(revisions()).isEqualTo(Map.of("v1", "3", "v2", "2"));
        assertThat(progressing()).isEqualTo("NewReplicaSetAvailable");
    }

    @Test
    void adoptedSetIsRolledOverAndItsNumberContinued() {
        ReplicaSet old = World.parse(ReplicaSet.class, "old", "replicas: 1, " + World.podsOf("v1"));
        old.getMetadata().setLabels(Map.of("app", "a"));
        old.getMetadata().setAnnotations(Map.of("deployment.kubernetes.io/revision", "4000000000000000000"));
        world.api.create(old);
        deploy(rolling(1, 1, 0, "v2"));

        assertThat(revisions()).containsEntry("v2", "4000000000000000001");
        assertThat(world.livePods()).extracting(World::image).containsExactly("v2");
    }

    /** kubernetes/kubernetes#93476: a single replica under a budget held up every drain. */
    @Test
    void budgetOfASingleReplicaHoldsUpNoDrain() {
        deploy(rolling(1, 1, 0, "v1"));
        world.add(PodDisruptionBudget.class, "web", "minAvailable: 1, selector: {matchLabels: {app: a}}");
        String node = world.livePods().getFirst().getSpec().getNodeName();
        world.drained.add(node);
        world.settle();

        assertThat(world.all(Pod.class))
                .singleElement()
                .matches(pod -> !pod.getSpec().getNodeName().equals(node));
    }

    @Test
    void stuckRolloutTimesOutAndTheNextOneBeginsAnew() {
        deploy(rolling(2, 1, 0, "v1"));
        roll("bad");
        world.pass(Duration.ofSeconds(599));
        assertThat(progressing()).isEqualTo("ReplicaSetUpdated");
        world.pass(Duration.ofSeconds(2));
        assertThat(progressing()).isEqualTo("ProgressDeadlineExceeded");

        roll("bad-too");
        assertThat(progressing()).isEqualTo("ReplicaSetUpdated");
        assertThat(world.livePods()).extracting(World::image).containsExactlyInAnyOrder("v1", "v1", "bad-too");
    }

    @Test
    void scalingInTheMidstOfARolloutKeepsTheShares() {
        deploy(rolling(10, 3, 2, "v1"));
        roll("bad");
        assertThat(world.all(ReplicaSet.class))
                .extracting(set -> set.getSpec().getReplicas())
                .containsExactlyInAnyOrder(8, 5);
        change(world, spec -> spec.setReplicas(30));
        world.settle();

        assertThat(world.all(ReplicaSet.class))
                .extracting(set -> set.getSpec().getReplicas())
                .containsExactlyInAnyOrder(20, 13);
    }

    @Test
    void pausedDeploymentScalesButRollsNothingOut() {
        deploy(rolling(2, "'25%'", "'25%'", "v1"));
        change(world, spec -> {
            spec.setPaused(true);
            spec.setReplicas(3);
        });
        roll("v2");
        world.pass(Duration.ofHours(1));
        assertThat(world.livePods()).extracting(World::image).containsExactly("v1", "v1", "v1");
        assertThat(progressing()).isEqualTo("DeploymentPaused");

        change(world, spec -> spec.setPaused(null));
        world.settle();
        assertThat(world.livePods()).extracting(World::image).containsExactly("v2", "v2", "v2");
    }

    @Test
    void setWhoseTemplateAWebhookHasChangedIsNotMadeAgain() {
        deploy(rolling(1, 1, 0, "v1"));
        world.api.edit(
                ReplicaSet.class,
                Metadata.name(world.all(ReplicaSet.class).getFirst()),
                set -> World.setImage(set.getSpec().getTemplate(), "mirror/v1"));
        world.settle();

        assertThat(world.made(ReplicaSet.class)).hasSize(1);
    }

    /** kubernetes/kubernetes#72593 and #131116: pods that the node refuses were made in a tight loop. */
    @Test
    void podsThatTheirNodeRefusesAreReplacedSlowlyAndDoNotPileUp() {
        world.running = pod -> world.finish(Metadata.name(pod), 1);
        deploy(rolling(1, 1, 0, "v1"));
        for (int second = 0; second < 60; second++) {
            world.pass(Duration.ofSeconds(1));
        }

        assertThat(world.made(Pod.class)).hasSize(7);
        assertThat(world.all(Pod.class)).hasSize(1);
    }

    /** kubernetes/kubernetes#88851: one pod was deleted and many came. */
    @Test
    void onePodComesForOneThatIsDeleted() {
        deploy(rolling(3, 1, 0, "v1"));
        world.api.delete(world.livePods().getFirst(), false);
        world.stir(300);
        world.settle();

        assertThat(world.made(Pod.class)).hasSize(4);
    }

    @Test
    void podsOfADeadNodeAreReplacedAtOnceAndGivenUpWhenOthersServe() {
        deploy(rolling(6, 1, 0, "v1"));
        String dead = world.livePods().getFirst().getSpec().getNodeName();
        world.lives.put(dead, NodeLife.DEAD);
        world.invariant = () -> assertThat(world.livePods().stream()
                        .filter(StatusConditions::isReady)
                        .count())
                .isGreaterThanOrEqualTo(6);
        world.settle();

        assertThat(world.all(Pod.class))
                .hasSize(6)
                .noneMatch(pod -> pod.getSpec().getNodeName().equals(dead));
        assertThat(world.reasons()).contains(Reason.NODE_DEAD);
    }

    @Test
    void drainStartsTheSuccessorFirstUnlessPodsMustNotRunSideBySide() {
        for (boolean recreates : List.of(false, true)) {
            World zone = new World(2);
            zone.add(
                    Deployment.class,
                    "web",
                    recreates
                            ? "replicas: 1, strategy: {type: Recreate}, " + World.podsOf("v1")
                            : rolling(1, 1, 0, "v1"));
            zone.settle();
            String node = zone.livePods().getFirst().getSpec().getNodeName();
            zone.drained.add(node);
            zone.invariant = recreates
                    ? () -> assertThat(zone.all(Pod.class)).hasSizeLessThanOrEqualTo(1)
                    : () -> assertThat(zone.livePods()).anyMatch(StatusConditions::isReady);
            zone.stir(200);
            zone.settle();

            assertThat(zone.all(Pod.class))
                    .singleElement()
                    .matches(pod -> !pod.getSpec().getNodeName().equals(node));
        }
    }

    @Test
    void drainEndsTheOldPodFirstWhereTheQuotaHasNoRoomForTwo() {
        deploy(rolling(1, 1, 0, "v1"));
        world.drained.add(world.livePods().getFirst().getSpec().getNodeName());
        world.refusal = "pods is forbidden: exceeded quota: team";
        world.settle();

        assertThat(world.all(Pod.class)).isEmpty();
        assertThat(world.reasons()).contains(Reason.NODE_DRAINED);
    }

    @Test
    void podThatLosesItsLabelIsLetGoAndTakenBackWithIt() {
        world.add(ReplicaSet.class, "web", "replicas: 1, " + World.podsOf("v1"));
        world.settle();
        String first = Metadata.name(world.livePods().getFirst());
        world.api.edit(Pod.class, first, pod -> pod.getMetadata().getLabels().clear());
        world.settle();
        assertThat(world.livePods()).hasSize(2);
        assertThat(Metadata.controller(world.get(Pod.class, first))).isEmpty();

        world.api.edit(Pod.class, first, pod -> pod.getMetadata().getLabels().put("app", "a"));
        world.settle();
        assertThat(world.livePods()).hasSize(1);
    }

    @Test
    void podsInAProjectAreConfinedAsReplicasAre() {
        Project project = new Project();
        project.setMetadata(new ObjectMetaBuilder().withName(World.NAMESPACE).build());
        world.api.take(new PlayedApi.Change(Project.class, World.NAMESPACE, project));
        ReplicaSet set = World.parse(ReplicaSet.class, "web", "replicas: 1, " + World.podsOf("v1"));
        set.getSpec().getTemplate().getSpec().setNodeName("somebody-elses");
        set.getSpec().getTemplate().getSpec().setPriority(2_000_000);
        set.getSpec().getTemplate().getMetadata().getLabels().put(Labels.PROJECT, "another");
        set.getSpec().getTemplate().getMetadata().getAnnotations().put(Annotations.HIGHEST_PRIORITY, "High");
        set.getMetadata().setUid("uid");

        Pod pod = (Pod) ((Write.Create) Workload.REPLICA_SET
                        .plan(set, world.scene(world.api))
                        .writes()
                        .getFirst())
                .object();

        assertThat(Metadata.labels(pod)).containsEntry(Labels.PROJECT, World.NAMESPACE);
        assertThat(pod.getSpec().getNodeName()).isNull();
        assertThat(NewPods.pinnedTo(pod)).contains("somebody-elses");
        assertThat(PodRequest.priority(pod)).isZero();
        assertThat(pod.getSpec().getSecurityContext().getSeccompProfile().getType())
                .isEqualTo("RuntimeDefault");
    }

    @Test
    void templateCannotPassForAReplicaOfAnApplication() {
        ReplicaSet set = World.parse(ReplicaSet.class, "web", "replicas: 1, " + World.podsOf("v1"));
        set.getSpec().getTemplate().getMetadata().getLabels().put(Labels.APPLICATION, "shop");
        world.api.create(set);
        world.settle();

        assertThat(world.all(Pod.class)).isEmpty();
        assertThat(world.get(ReplicaSet.class, "web")
                        .getStatus()
                        .getConditions()
                        .getFirst()
                        .getMessage())
                .contains(Labels.APPLICATION, "remove it");
    }
}
