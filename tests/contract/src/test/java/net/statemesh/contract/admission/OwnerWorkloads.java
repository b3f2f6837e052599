// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.admission;

import static net.statemesh.contract.admission.GuardedZone.assertDenied;
import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import net.statemesh.api.StatusConditions;
import net.statemesh.contract.engine.ApiClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The master's workload controllers against upstream Kubernetes, which validates their writes more strictly than the embedded server. */
abstract class OwnerWorkloads {
    private static final String APPS = "/apis/apps/v1/namespaces/shop/";
    private static final String JOBS = "/apis/batch/v1/namespaces/shop/jobs";
    private static final String WORKLOAD =
            "{metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: c, image: v1}]}}, %2$s}}";
    private static final String JOB =
            "{metadata: {name: %1$s}, spec: {template: {metadata: {labels: {app: %1$s}}, spec: {restartPolicy: Never, containers: [{name: c, image: v1}]}}, %2$s}}";

    private final GuardedZone zone;

    OwnerWorkloads(GuardedZone zone) {
        this.zone = zone;
    }

    @ParameterizedTest
    @ValueSource(strings = {"deployments", "statefulsets", "daemonsets"})
    void workloadRollsOutWithDefaultLimits(String kind) {
        String path = APPS + kind + "/" + kind;
        zone.owner.create(APPS + kind, WORKLOAD, kind, "").succeeded();
        await().until(() -> !ready(kind).isEmpty());
        assertThat(ready(kind)
                        .getFirst()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getResources()
                        .getLimits())
                .isEqualTo(Map.of("memory", new Quantity("2Gi"), "ephemeral-storage", new Quantity("10Gi")));

        zone.owner
                .merge(path, "{spec: {template: {spec: {containers: [{name: c, image: v2}]}}}}")
                .succeeded();
        await().untilAsserted(() -> assertThat(ready(kind))
                .extracting(pod -> pod.getSpec().getContainers().getFirst().getImage())
                .containsOnly("v2"));
        await().untilAsserted(() -> assertThat(zone.owner.get(path).text("/status/observedGeneration"))
                .isEqualTo(zone.owner.get(path).text("/metadata/generation")));
        assertDenied(zone.owner.merge(path, "{spec: {template: {spec: {nodeName: node-1}}}}"), "has nodeName");
        zone.owner.delete(path).succeeded();
    }

    @Test
    void deploymentLeavesANodeOnTheMastersVerdict() {
        zone.addReadyNode("doomed");
        zone.administrator
                .merge("/api/v1/nodes/doomed", "{metadata: {labels: {pool: a}}}")
                .succeeded();
        zone.owner
                .create(
                        APPS + "deployments",
                        WORKLOAD.replace("containers:", "nodeSelector: {pool: a}, containers:"),
                        "moving",
                        "")
                .succeeded();
        await().until(() -> !ready("moving").isEmpty());
        zone.administrator
                .merge("/api/v1/nodes/node-1", "{metadata: {labels: {pool: a}}}")
                .succeeded();

        zone.administrator
                .patch(
                        "/api/v1/nodes/doomed/status",
                        ApiClient.STRATEGIC_PATCH,
                        "{status: {conditions: [{type: Alive, status: 'False'}]}}")
                .succeeded();

        await().untilAsserted(() -> assertThat(ready("moving"))
                .extracting(pod -> pod.getSpec().getNodeName())
                .containsExactly("node-1"));
        zone.administrator.delete("/api/v1/nodes/doomed").succeeded();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            done    | completions: 1 | Succeeded | Complete
            indexed | completions: 1, completionMode: Indexed, backoffLimitPerIndex: 0 | Succeeded | Complete
            failing | backoffLimit: 0, parallelism: 2 | Failed | Failed
            """)
    void jobFinishes(String name, String spec, String phase, String condition) {
        zone.owner.create(JOBS, JOB, name, spec).succeeded();
        await().until(() -> !ready(name).isEmpty());
        zone.administrator
                .merge(
                        "/api/v1/namespaces/shop/pods/"
                                + ready(name).getFirst().getMetadata().getName() + "/status",
                        "{status: {phase: %s}}",
                        phase)
                .succeeded();
        awaitCondition(name, condition);
    }

    @Test
    void jobIsSuspendedAndResumed() {
        zone.owner.create(JOBS, JOB, "paused", "").succeeded();
        await().until(() -> !ready("paused").isEmpty());
        zone.owner.merge(JOBS + "/paused", "{spec: {suspend: true}}").succeeded();
        awaitCondition("paused", "Suspended");
        zone.owner
                .merge(JOBS + "/paused", "{spec: {suspend: false, activeDeadlineSeconds: 2}}")
                .succeeded();
        awaitCondition("paused", "Failed");
    }

    @Test
    void autoscalerAndBudgetFollowADeployment() {
        String budgets = "/apis/policy/v1/namespaces/shop/poddisruptionbudgets";
        zone.owner.create(APPS + "deployments", WORKLOAD, "scaled", "").succeeded();
        zone.owner
                .create(
                        "/apis/autoscaling/v2/namespaces/shop/horizontalpodautoscalers",
                        "{metadata: {name: h}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: scaled}, minReplicas: 2, maxReplicas: 3}}")
                .succeeded();
        zone.owner
                .create(
                        budgets,
                        "{metadata: {name: b}, spec: {minAvailable: 1, selector: {matchLabels: {app: scaled}}}}")
                .succeeded();
        await().untilAsserted(() -> assertThat(zone.owner.get(budgets + "/b").text("/status/disruptionsAllowed"))
                .isEqualTo("1"));
    }

    private void awaitCondition(String job, String type) {
        await().untilAsserted(() -> assertThat(zone.owner
                        .get(JOBS + "/" + job)
                        .body()
                        .at("/status/conditions")
                        .findValuesAsText("type"))
                .contains(type));
    }

    private List<Pod> ready(String app) {
        return zone.admin().pods().inNamespace("shop").withLabel("app", app).list().getItems().stream()
                .filter(StatusConditions::isReady)
                .toList();
    }
}
