// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerCondition;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetricsBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.zone.plan.workload.scaling.AutoscalerPlanner;
import net.statemesh.zone.plan.workload.scaling.Damping;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Disruption budgets and autoscalers over a Deployment of four pods, each of which requests 100m. */
class ScalingTest {
    private static final String CPU =
            "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}";

    private final World world = new World(1);
    private final Damping damping = new Damping();

    @BeforeEach
    void deploy() {
        world.add(
                Deployment.class,
                "web",
                "replicas: 4, strategy: {type: Recreate}, "
                        + World.podsOf("v1").replace("name: main", "name: main, resources: {requests: {cpu: 100m}}"));
        world.settle();
    }

    private void autoscale(String spec) {
        world.add(
                HorizontalPodAutoscaler.class,
                "web",
                "scaleTargetRef: {kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 20, " + spec);
    }

    /** One period later; the first pods report, each this much. Gives the replicas that are wanted then. */
    private int look(int reporting, String cpu) {
        world.pass(AutoscalerPlanner.PERIOD);
        PodMetrics metrics = new PodMetricsBuilder()
                .addNewContainer()
                .withName("main")
                .addToUsage("cpu", new Quantity(cpu))
                .addToUsage("memory", new Quantity("30Mi"))
                .endContainer()
                .build();
        Map<String, PodMetrics> usage =
                world.livePods().stream().limit(reporting).collect(Collectors.toMap(Metadata::name, _ -> metrics));
        for (Write write : AutoscalerPlanner.plan(
                        world.get(HorizontalPodAutoscaler.class, "web"), usage, damping, world.scene(world.api))
                .writes()) {
            world.api.perform(write);
            if (write instanceof Write.Resize resize) {
                world.api.edit(
                        Deployment.class,
                        "web",
                        deployment -> deployment.getSpec().setReplicas(resize.replicas()));
            }
        }
        return world.get(Deployment.class, "web").getSpec().getReplicas();
    }

    private List<String> reasons() {
        return world.get(HorizontalPodAutoscaler.class, "web").getStatus().getConditions().stream()
                .map(HorizontalPodAutoscalerCondition::getReason)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"4, 54m, 4", "4, 75m, 6", "4, 75000000n, 6", "4, 900m, 8", "2, 90m, 4", "0, 900m, 4"})
    void growsWithTheLoadButNotOnGuesses(int reporting, String cpu, int replicas) {
        autoscale("metrics: [" + CPU + "]");

        assertThat(look(reporting, cpu)).isEqualTo(replicas);
    }

    /** kubernetes/kubernetes#72775: the pods that a rollout adds were taken for demand, again and again. */
    @Test
    void podsOfASurgeAreNoDemand() {
        world.add(
                ReplicaSet.class,
                "surge",
                "replicas: 2, "
                        + World.podsOf("v1")
                                .replace("name: main", "name: main, resources: {requests: {cpu: 100m}}")
                                .replace("matchLabels: {app: a}", "matchLabels: {surge: s}")
                                .replace("labels: {app: a}", "labels: {app: a, surge: s}"));
        autoscale("metrics: [" + CPU + "]");

        assertThat(look(6, "43m")).isEqualTo(4);
        assertThat(world.livePods()).hasSize(6);
    }

    @Test
    void shrinksWhenTheLoadHasBeenLowForTheWholeWindow() {
        autoscale("metrics: [" + CPU + "]");
        for (int period = 0; period < 20; period++) {
            assertThat(look(4, "1m")).isEqualTo(4);
        }
        assertThat(reasons()).contains("ScaleDownStabilized");

        assertThat(look(4, "1m")).isEqualTo(2);
        assertThat(reasons()).contains("TooFewReplicas");
    }

    @Test
    void policyCountsOverItsWholePeriod() {
        autoscale(
                "metrics: [" + CPU + "], behavior: {scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}}");

        assertThat(Stream.generate(() -> look(20, "900m")).limit(6)).containsExactly(5, 5, 5, 5, 6, 6);
    }

    @Test
    void highestMetricCountsAndAnUnknownOneForbidsShrinking() {
        autoscale("behavior: {scaleDown: {stabilizationWindowSeconds: 0}}, metrics: [" + CPU
                + ", {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 20Mi}}}]");
        assertThat(look(4, "1m")).isEqualTo(6);

        world.api.edit(
                HorizontalPodAutoscaler.class,
                "web",
                scaler -> scaler.getSpec()
                        .getMetrics()
                        .getLast()
                        .getResource()
                        .getTarget()
                        .setAverageUtilization(50));
        assertThat(look(6, "1m")).isEqualTo(6);
        assertThat(reasons()).contains("FailedGetResourceMetric");
    }

    @ParameterizedTest
    @CsvSource({
        "minAvailable: 3, 3, 1",
        "minAvailable: \"30%\", 2, 2",
        "maxUnavailable: 1, 3, 1",
        "maxUnavailable: \"30%\", 2, 2",
        "minAvailable: 9, 9, 0"
    })
    void budgetAllowsWhatIsHealthyBeyondItsFloor(String rule, int desired, int allowed) {
        world.add(PodDisruptionBudget.class, "web", rule + ", selector: {matchLabels: {app: a}}");
        world.settle();

        PodDisruptionBudgetStatus status =
                world.get(PodDisruptionBudget.class, "web").getStatus();
        assertThat(List.of(status.getExpectedPods(), status.getDesiredHealthy(), status.getDisruptionsAllowed()))
                .containsExactly(4, desired, allowed);
    }

    @Test
    void grantedEvictionIsNotGrantedAgainBeforeItShowsOrIsOverdue() {
        world.add(PodDisruptionBudget.class, "web", "maxUnavailable: 1, selector: {matchLabels: {app: a}}");
        world.settle();
        world.api.edit(
                PodDisruptionBudget.class,
                "web",
                budget -> budget.getStatus()
                        .getDisruptedPods()
                        .put(Metadata.name(world.livePods().getFirst()), world.now.toString()));
        world.pass(Duration.ofSeconds(119));
        assertThat(world.get(PodDisruptionBudget.class, "web").getStatus().getDisruptionsAllowed())
                .isZero();

        world.pass(Duration.ofSeconds(1));
        assertThat(world.get(PodDisruptionBudget.class, "web").getStatus().getDisruptionsAllowed())
                .isOne();
    }
}
