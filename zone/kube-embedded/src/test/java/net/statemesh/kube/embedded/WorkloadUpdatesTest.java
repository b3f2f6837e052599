// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import net.statemesh.kube.embedded.TestZone.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates that went wrong for users of Kubernetes and its clients, each after the report that is named. */
class WorkloadUpdatesTest {
    private static final String STRATEGIC = "application/strategic-merge-patch+json";
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String CONTAINER = "/spec/template/spec/containers/0";
    private static final String DEPLOYMENT = "/apiVersion=apps/v1; /kind=Deployment; ";

    @TempDir
    static Path folder;

    private static TestZone zone;

    @BeforeAll
    static void start() {
        zone = TestZone.start(folder);
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    /** kubernetes-sigs/kustomize#3513 */
    @Test
    void portOfTwoProtocolsKeepsBothWhenAnotherPortIsAdded() {
        String path = create(
                "deployments", "dns", CONTAINER + "/ports=[{containerPort: 53}, {containerPort: 53, protocol: UDP}]");
        Answer patched = patch(path, """
                {spec: {template: {spec: {containers: [{name: web, ports: [{containerPort: 80}],
                  $setElementOrder/ports: [{containerPort: 80}, {containerPort: 53}, {containerPort: 53}]}]}}}}""");
        assertThat(patched.body().at(CONTAINER + "/ports"))
                .isEqualTo(
                        Manifests.yaml(
                                "[{containerPort: 80, protocol: TCP}, {containerPort: 53, protocol: TCP}, {containerPort: 53, protocol: UDP}]"));
    }

    /** kubernetes/kubernetes#87583 */
    @Test
    void claimTemplatesMayBeSentAgainInAnotherSpelling() {
        String claim =
                "/spec/volumeClaimTemplates=[{%s metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}}]";
        String path = create("statefulsets", "db", claim.formatted("", "1024Mi"));
        Answer again = zone.put(
                path,
                Manifests.of(
                                "statefulsets",
                                "db",
                                claim.formatted("apiVersion: v1, kind: PersistentVolumeClaim,", "1Gi"))
                        .toString());
        assertThat(again.at("/metadata/generation")).as(again.message()).isEqualTo("1");
    }

    /** crossplane/crossplane#4509 and GreptimeTeam/helm-charts#362: what Go clients add and leave out. */
    @Test
    void emptyValuesAreNoChange() {
        String limit = CONTAINER + "/env=[{name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu%s}}}]";
        String path = create(
                "deployments",
                "empty",
                limit.formatted("") + "; " + CONTAINER + "/resources={requests: {}, limits: {}}");
        Answer again = zone.put(
                path,
                Manifests.of("deployments", "empty", limit.formatted(", divisor: '0'"))
                        .toString());
        assertThat(again.at("/metadata/generation")).as(again.message()).isEqualTo("1");
    }

    @Test
    void amountsInAnotherSpellingAreNoChange() {
        String amounts = "/spec/template/spec/volumes=[{name: a, emptyDir: {sizeLimit: %s}}]; " + CONTAINER
                + "/env=[{name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: %s}}}]";
        String path = create("deployments", "spelled", amounts.formatted("1024Mi", "1"));
        Answer again = zone.put(
                path,
                Manifests.of("deployments", "spelled", amounts.formatted("1Gi", "'1'"))
                        .toString());
        assertThat(again.at("/metadata/generation")).as(again.message()).isEqualTo("1");
    }

    @Test
    void podMayBeWrittenBackWithoutItsEmptyValues() {
        String pods = "/api/v1/namespaces/default/pods";
        JsonNode pod = Manifests.yaml(
                "{metadata: {name: p}, spec: {hostPID: false, containers: [{name: c, image: x, args: []}]}}");
        JsonNode made = zone.post(pods, pod.toString()).body();
        Answer again = zone.put(
                pods + "/p",
                Manifests.changed(made, "/spec/hostPID=null; /spec/containers/0/args=null")
                        .toString());
        assertThat(again.body()).isEqualTo(made);
    }

    /** kubernetes/kubernetes#82046 */
    @Test
    void whoScalesOwnsTheReplicas() {
        String path = Manifests.collection("deployments") + "/owned";
        apply(path, "pipeline", DEPLOYMENT + "/spec/replicas=2");
        patch(path + "/scale?fieldManager=autoscaler", "{spec: {replicas: 5}}");
        assertThat(apply(path, "pipeline", DEPLOYMENT + "/spec/replicas=2").message())
                .contains("conflict with \"autoscaler\"", ".spec.replicas");
        assertThat(apply(path, "pipeline", DEPLOYMENT + "/spec/paused=true").at("/spec/replicas"))
                .isEqualTo("5");
    }

    /** kubernetes/kubernetes#80916 */
    @Test
    void kubectlTakesOverWhatItAppliedFromTheClientAndNoMore() {
        String annotation = "kubectl.kubernetes.io/last-applied-configuration";
        ObjectNode applied = Manifests.of("deployments", "moved", DEPLOYMENT + "/spec/replicas=2");
        String text = applied.toString();
        applied.withObject("/metadata/annotations").put(annotation, text);
        zone.post(Manifests.collection("deployments") + "?fieldManager=kubectl-client-side-apply", applied.toString());
        String path = Manifests.collection("deployments") + "/moved";
        String image = DEPLOYMENT + CONTAINER + "/image=other";
        patch(path, "{spec: {replicas: 3}}");

        assertThat(apply(path, "somebody", image).code()).isEqualTo(409);
        assertThat(apply(path, "kubectl", image + "; /spec/replicas=2").message())
                .contains("1 conflict", ".spec.replicas");
        assertThat(apply(path, "kubectl", image)
                        .body()
                        .at("/metadata/annotations")
                        .path(annotation)
                        .asText())
                .contains("\"image\":\"other\"");
    }

    private static String create(String resource, String name, String changes) {
        Answer made = zone.post(
                Manifests.collection(resource),
                Manifests.of(resource, name, changes).toString());
        assertThat(made.code()).as(made.message()).isEqualTo(201);
        return Manifests.collection(resource) + "/" + name;
    }

    private static Answer patch(String path, String yaml) {
        return zone.patch(path, STRATEGIC, Manifests.yaml(yaml).toString());
    }

    private static Answer apply(String path, String manager, String changes) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        return zone.patch(
                path + "?fieldManager=" + manager,
                APPLY,
                Manifests.of("deployments", name, changes).toString());
    }
}
