// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import static net.statemesh.api.node.TrustTier.MEASURED;
import static net.statemesh.api.node.TrustTier.PROBATION;
import static net.statemesh.api.node.TrustTier.VOUCHED;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.application.Domain;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.Seat;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Profile;
import org.junit.jupiter.api.Test;

class TrustSchedulingTest {
    private SchedulingCore core = new SchedulingCore();
    private int pods;

    private static NodeStanding standing(long cpuMillis, String failure, double availability, double slowness) {
        return new NodeStanding(
                new NodeStanding.Capacity(cpuMillis, 4 * Fixture.GIB, 0, 0),
                failure,
                availability,
                1,
                slowness,
                List.of());
    }

    private static NodeStanding proven(long cpuMillis) {
        return standing(cpuMillis, "", 1, 0);
    }

    private static Node node(String name, TrustTier tier, NodeStanding standing) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(TrustTier.LABEL, tier.word())
                .addToAnnotations(NodeStanding.ANNOTATION, standing.text())
                .endMetadata()
                .withNewSpec()
                .withTaints(tier == VOUCHED ? List.of() : List.of(new Taint("NoSchedule", TrustTier.TAINT, null, null)))
                .endSpec()
                .withNewStatus()
                .withAllocatable(
                        Map.of("cpu", new Quantity("2"), "memory", new Quantity("4Gi"), "pods", new Quantity("100")))
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
    }

    private Pod pod(String application, long cpuMillis) {
        String name = "pod-" + ++pods;
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("team")
                .withName(name)
                .withUid(name)
                .addToLabels(Labels.APPLICATION, application)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withImage("web:1")
                .withNewResources()
                .addToRequests("cpu", new Quantity(cpuMillis + "m"))
                .endResources()
                .endContainer()
                .endSpec()
                .build();
    }

    private Decision decide(Pod pod) {
        return Scheduler.decide(PodRequest.of(pod, Profile.CLOUD, PROBATION), core.ledger());
    }

    private String place() {
        core.want(PodRequest.of(pod("web", 10), Profile.CLOUD, PROBATION), null, 0);
        return ((Step.Bind) core.next(0).orElseThrow())
                .choices()
                .getFirst()
                .decision()
                .node()
                .orElseThrow();
    }

    @Test
    void noPodIsBoundOrPreemptsBelowItsTier() {
        List<TrustTier> used = new ArrayList<>();
        for (int seed = 0; seed < 40; seed++) {
            used.addAll(simulate(seed));
        }
        assertThat(used).contains(TrustTier.values());
    }

    /** Returns the tiers of the chosen nodes. */
    private List<TrustTier> simulate(int seed) {
        core = new SchedulingCore();
        SplittableRandom random = new SplittableRandom(seed);
        Map<String, TrustTier> tiers = new HashMap<>();
        List<TrustTier> used = new ArrayList<>();
        for (long now = 0; now < 60_000; now += 1000) {
            String name = "node-" + random.nextInt(8);
            tiers.put(name, List.of(TrustTier.values()).get(random.nextInt(3)));
            Node node = node(name, tiers.get(name), proven(random.nextInt(3000)));
            if (random.nextBoolean()) {
                node.getSpec().setTaints(List.of());
            }
            core.putNode(node, now);
            TrustTier wanted = List.of(TrustTier.values()).get(random.nextInt(3));
            Pod pod = randomPod(random);
            tiers.put(pod.getMetadata().getUid(), wanted);
            assertThat(new Suitability(pod, Profile.CLOUD, wanted).of(node, Seat.WITHOUT_ELECTIONS))
                    .isEqualTo(
                            tiers.get(name).isAtLeast(wanted)
                                    ? Suitability.Finding.WANTED
                                    : Suitability.Finding.UNWANTED);
            core.want(PodRequest.of(pod, Profile.CLOUD, wanted), random.nextInt(8) == 0 ? name : null, now);
            for (Optional<Step> step = core.next(now); step.isPresent(); step = core.next(now)) {
                nodesByPod(step.get()).forEach((uid, chosen) -> {
                    assertThat(tiers.get(chosen)).as("seed %d", seed).isGreaterThanOrEqualTo(tiers.get(uid));
                    used.add(tiers.get(chosen));
                });
            }
        }
        return used;
    }

    private Pod randomPod(SplittableRandom random) {
        int application = random.nextInt(5);
        Pod pod = pod("app-" + application, random.nextInt(800));
        pod.getSpec().setPriority(random.nextInt(3));
        if (random.nextBoolean()) {
            pod.getSpec().setTolerations(List.of(new Toleration(null, null, "Exists", null, null)));
        }
        if (application == 0) {
            pod.getMetadata().setAnnotations(Map.of(Annotations.GANG_SIZE, "2"));
        }
        return pod;
    }

    private static Map<String, String> nodesByPod(Step step) {
        Map<String, String> nodes = new HashMap<>();
        switch (step) {
            case Step.Bind bind ->
                bind.choices()
                        .forEach(choice -> nodes.put(
                                choice.pod().uid(), choice.decision().node().orElseThrow()));
            case Step.Wait wait ->
                wait.decision()
                        .preemption()
                        .ifPresent(plan -> nodes.put(wait.pods().getFirst().uid(), plan.node()));
        }
        return nodes;
    }

    @Test
    void servicesThatHoldKeysNeedAVouchedNode() {
        core.putNode(node("a", MEASURED, proven(2000)), 0);
        Pod build = pod("", 1);
        build.getMetadata().setLabels(Map.of("app.kubernetes.io/component", "build"));
        assertThat(List.of(build, pod("statemesh-objects", 1), pod("files-media", 1)))
                .allSatisfy(pod -> assertThat(decide(pod).summary())
                        .isEqualTo("0 of 1 nodes fit: 1 is below the trust tier vouched"));
    }

    @Test
    void unvouchedNodeOffersWhatItHasProvenAndKeepsAReserveForChallenges() {
        Pod challenge = pod("challenge", 50);
        challenge.getMetadata().setNamespace(NodeStanding.CHALLENGE_NAMESPACE);
        challenge.getSpec().setNodeName("a");
        core.putPod(challenge, 0);
        Map.of(500, 500, 9000, 1950).forEach((proven, usable) -> {
            core.putNode(node("a", MEASURED, proven(proven)), 0);
            assertThat(decide(pod("web", usable)).node()).contains("a");
            assertThat(decide(pod("web", usable + 1)).node()).isEmpty();
        });
        core.putNode(node("a", PROBATION, NodeStanding.NEW), 0);
        assertThat(decide(pod("web", 0)).summary()).endsWith("1 lacks proven capacity");
        core.putNode(node("a", PROBATION, standing(500, "too slow", 1, 0)), 0);
        assertThat(decide(pod("web", 0)).summary()).endsWith("1 is failing capacity challenges");
        core.putNode(node("a", VOUCHED, standing(500, "too slow", 1, 0)), 0);
        assertThat(decide(pod("web", 2000)).node()).contains("a");
    }

    @Test
    void standingCountsOnlyWhileItIsKnownToBeCurrent() {
        Instant expiry = Instant.ofEpochSecond(60);
        Node node = node("a", MEASURED, proven(500).expiringAt(expiry));
        core.putNode(node, 0);
        assertThat(decide(pod("web", 0)).summary()).endsWith("1 lacks proven capacity");

        assertThat(core.setWallTime(expiry.minusSeconds(1))).isFalse();
        core.putNode(node, 0);
        assertThat(decide(pod("web", 0)).node()).contains("a");

        assertThat(core.setWallTime(expiry)).isTrue();
        core.putNode(node, 0);
        assertThat(decide(pod("web", 0)).summary()).endsWith("1 lacks proven capacity");
        assertThat(core.setWallTime(expiry.plusSeconds(1))).isFalse();
    }

    @Test
    void onlyTheLeastImportantPodsAreExcess() {
        List<Pod> placed = List.of(pod("a", 300), pod("b", 300), pod("c", 300));
        placed.getLast().getSpec().setPriority(1000);
        assertThat(ExcessPods.of(node("a", MEASURED, proven(600)), placed)).containsExactly("pod-2");
        assertThat(ExcessPods.of(node("a", VOUCHED, NodeStanding.NEW), placed)).isEmpty();
    }

    @Test
    void nodesThatAreRelatedThroughAnotherAreOneFailureDomain() {
        for (String row : List.of("c bob y", "a ann x", "b ann y", "d dan z")) {
            String[] words = row.split(" ", -1);
            Node node = node(words[0], MEASURED, proven(2000));
            node.getMetadata()
                    .getLabels()
                    .putAll(Map.of(
                            Labels.OPERATOR,
                            words[0],
                            TrustTier.OWNER_LABEL,
                            words[1],
                            TrustTier.SUBNET_LABEL,
                            words[2]));
            core.putNode(node, 0);
        }
        assertThat(List.of(place(), place(), place(), place())).containsExactly("a", "d", "b", "d");
        assertThat(core.ledger()
                        .applications()
                        .replicas("team/web", Domain.OPERATOR)
                        .values())
                .containsExactly(2, 2);
        core.removeNode("b", 0);
        assertThat(List.of(place(), place())).containsExactlyInAnyOrder("c", "a");
    }

    @Test
    void ownReportCanOnlyLowerTheScore() {
        core.putNode(node("a", MEASURED, standing(2000, "", 0.9, 0.25)), 0);
        Verdict unreported = decide(pod("web", 1)).verdicts().getFirst();
        assertThat(unreported.scores()).containsEntry("MeasuredLoad", 0.75).containsEntry("Reputation", 0.9);
        for (double report : List.of(-1.0, 0.0, 0.2, Double.NaN)) {
            core.reportLoads(Map.of("a", report));
            assertThat(decide(pod("web", 1)).verdicts()).containsExactly(unreported);
        }
        core.reportLoads(Map.of("a", 0.5));
        assertThat(decide(pod("web", 1)).verdicts().getFirst().total()).isLessThan(unreported.total());
    }

    @Test
    void loadAndReputationChooseAmongNodesWithoutOverridingTheSpread() {
        core.putNode(node("a", VOUCHED, standing(0, "", 0, 1)), 0);
        core.putNode(node("b", VOUCHED, standing(0, "", 0.5, 0)), 0);
        core.putNode(node("c", VOUCHED, NodeStanding.NEW), 0);
        assertThat(String.join("", IntStream.range(0, 30).mapToObj(_ -> place()).toList()))
                .isEqualTo("cba".repeat(10));
    }
}
