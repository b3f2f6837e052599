// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import net.statemesh.api.Annotations;
import net.statemesh.api.Reason;
import net.statemesh.api.history.History;
import net.statemesh.api.history.HistoryEntry;
import net.statemesh.api.node.NodeUse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kubernetes' workloads over the real API server, with the rights of a master alone. */
@Tag("slow")
class MasterWorkloadsTest extends MasterFixture {
    private static final String PODS =
            "selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: main, image: 'v1'}]}}";

    private <T extends HasMetadata> Resource<T> add(Class<T> kind, String spec) {
        T object = zone.admin()
                .getKubernetesSerialization()
                .unmarshal("metadata: {namespace: " + project + ", name: a}\nspec: {" + spec + "}", kind);
        zone.admin().resource(object).create();
        return zone.admin().resources(kind).inNamespace(project).withName("a");
    }

    private static void merge(Resource<?> object, String json) {
        object.patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
    }

    private static void roll(Resource<?> workload, String image) {
        merge(
                workload,
                "{'spec': {'template': {'spec': {'containers': [{'name': 'main', 'image': '" + image + "'}]}}}}");
    }

    private void awaitImages(String... images) {
        await().untilAsserted(() -> assertThat(images()).containsExactly(images));
    }

    private List<String> nodes() {
        return zone.pods(project).stream()
                .map(pod -> pod.getSpec().getNodeName())
                .toList();
    }

    @Test
    void deploymentRollsOutOverAMastersDeathAndGoesWithItsProject() {
        var deployment = add(Deployment.class, "replicas: 3, " + PODS);
        await().until(() -> deployment.get().getStatus().getAvailableReplicas() == 3);
        roll(deployment, "v2");
        await().until(() -> images().contains("v2"));
        zone.killMaster();
        zone.startMaster();

        awaitImages("v2", "v2", "v2");
        await().untilAsserted(() -> assertThat(deployment.get().getStatus().getConditions())
                .extracting(DeploymentCondition::getReason)
                .containsExactly("MinimumReplicasAvailable", "NewReplicaSetAvailable"));
        await().untilAsserted(() -> assertThat(zone.admin()
                        .resources(History.class)
                        .inNamespace(project)
                        .withName("deployment.a")
                        .get()
                        .getSpec()
                        .entries())
                .extracting(HistoryEntry::reason)
                .contains("ScalingReplicaSet", "SuccessfulCreate", Reason.SCHEDULED));
        zone.admin().resource(zone.project(project)).delete();
        await().until(() -> zone.project(project) == null);
    }

    @Test
    void ownerMayHaveWorkloadsInHisProjectAloneAndNoPods() {
        assertThat(mayCreate(project, "apps", "deployments")).isTrue();
        assertThat(mayCreate("default", "apps", "deployments")).isFalse();
        assertThat(mayCreate(project, "", "pods")).isFalse();
    }

    private boolean mayCreate(String namespace, String group, String resource) {
        return zone.admin()
                .authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser("alice")
                        .withNewResourceAttributes()
                        .withNamespace(namespace)
                        .withGroup(group)
                        .withResource(resource)
                        .withVerb("create")
                        .endResourceAttributes()
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed();
    }

    @Test
    void quotaRefusesPodsAndTheConditionSaysSoUntilFewerAreWanted() {
        add(ResourceQuota.class, "hard: {pods: '1'}");
        var controller =
                add(ReplicationController.class, "replicas: 2, " + PODS.replace("{matchLabels: {app: a}}", "{app: a}"));
        await().untilAsserted(() -> assertThat(
                        controller.get().getStatus().getConditions().getFirst().getMessage())
                .contains("exceeded quota"));

        merge(controller, "{'spec': {'replicas': 1}}");
        await().untilAsserted(() ->
                assertThat(controller.get().getStatus().getConditions()).isEmpty());
        awaitImages("v1");
    }

    @Test
    void jobCountsPodsThatEndedAndWereDeletedWhileNoMasterLooked() {
        var job = add(
                Job.class,
                "completions: 2, parallelism: 2, template: {spec: {restartPolicy: Never, containers: [{name: main, image: work}]}}");
        await().until(() -> job.get().getStatus().getReady() == 2);
        zone.killMaster();
        for (Pod pod : zone.pods(project)) {
            zone.admin()
                    .resource(pod)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"phase\": \"Succeeded\"}}");
            zone.admin().resource(pod).delete();
        }
        zone.startMaster();

        await().until(() -> job.get().getStatus().getCompletionTime() != null);
        assertThat(job.get().getStatus().getSucceeded()).isEqualTo(2);
        assertThat(zone.pods(project)).isEmpty();
    }

    @Test
    void statefulSetLeavesADrainedNodeUnderItsBudgetAndDaemonSetStays() {
        zone.addNode("spare", "1");
        var set = add(
                StatefulSet.class,
                "replicas: 1, serviceName: a, volumeClaimTemplates: [{metadata: {name: data}, "
                        + "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}], " + PODS);
        awaitImages("v1");
        roll(set, "v2");
        awaitImages("v2");
        var budget = add(PodDisruptionBudget.class, "minAvailable: 1, selector: {matchLabels: {app: a}}");
        await().until(() -> budget.get().getStatus().getCurrentHealthy() == 1);
        String first = nodes().getFirst();
        var node = zone.admin().nodes().withName(first);
        merge(
                node,
                "{'metadata': {'annotations': {'" + Annotations.DRAINED_BY
                        + "': 'alice'}}, 'spec': {'unschedulable': true}}");
        await().untilAsserted(() -> assertThat(reasons()).contains(Reason.EVICTION_WAITS));
        assertThat(NodeUse.of(node.get()).stage()).isEqualTo(NodeUse.Stage.DRAINING);

        merge(budget, "{'spec': {'minAvailable': 0}}");
        await().untilAsserted(
                        () -> assertThat(nodes()).singleElement().isNotNull().isNotEqualTo(first));
        assertThat(podNames()).containsExactly("a-0");
        var daemons = add(DaemonSet.class, PODS.replace("app: a", "app: b"));
        await().until(() -> daemons.get().getStatus().getNumberReady() == 4);
        await().until(() -> NodeUse.of(node.get()).stage() == NodeUse.Stage.DRAINED);
        merge(node, "{'spec': {'unschedulable': false}}");
        zone.admin().nodes().withName("spare").delete();
        await().untilAsserted(() -> assertThat(nodes()).hasSize(4).doesNotContain("spare"));
    }

    @Test
    void podsKeepApartByTheirOwnLabelsAndAnAutoscalerKeepsItsRange() {
        var deployment = add(
                Deployment.class,
                "replicas: 1, "
                        + PODS.replace(
                                "spec: {containers",
                                "spec: {affinity: {podAntiAffinity: "
                                        + "{requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: a}}}]}}, containers"));
        await().until(() -> deployment.get().getStatus().getAvailableReplicas() == 1);
        add(
                HorizontalPodAutoscaler.class,
                "scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, minReplicas: 4, maxReplicas: 5");

        await().untilAsserted(() -> assertThat(nodes()).containsExactlyInAnyOrder("node-1", "node-2", "node-3", null));
        await().untilAsserted(() -> assertThat(reasons()).contains("SuccessfulRescale", Reason.UNSCHEDULABLE));
    }
}
