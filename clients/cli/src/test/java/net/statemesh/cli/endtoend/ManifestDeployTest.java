// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ManifestDeployTest extends EndToEndFixture {
    private static final String POD = """
            {apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeName: node-1, containers: [{name: c, image: "%s"}]}}
            """;

    @Test
    void aFolderOfSeveralKindsIsWrittenInOrderAndWaitedFor() throws IOException {
        Path folder = Files.createDirectory(home.resolve("all"));
        Files.writeString(folder.resolve("a.yaml"), POD.formatted("worker", "ok:1") + """
                ---
                {apiVersion: statemesh.net/v1alpha1, kind: Application, metadata: {name: site}, spec: {containers: [{name: c, image: "ok:1"}]}}
                """);
        Files.writeString(folder.resolve("b.json"), """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}, "stringData": {"a": "hush"}}
                """);
        Files.writeString(folder.resolve("notes.txt"), "not a manifest");
        Run plan = run("apps", "deploy", "-f", folder.toString(), "--dry-run", "-o", "yaml");
        assertThat(plan.out()).contains("kind: Pod", "kind: Application").doesNotContain("hush");

        Run first = run("apps", "deploy", "-f", folder.toString());
        assertThat(first.code()).as(first.err()).isZero();
        assertThat(first.err())
                .containsSubsequence(
                        "secret/key  project default  created",
                        "pod/worker  project default  created",
                        "✓ pod/worker  ready",
                        "✓ site  serving");
        Run second = run("apps", "deploy", "-f", folder.toString(), "-o", "json");
        assertThat(new ObjectMapper().readTree(second.out()).findValuesAsText("change"))
                .hasSize(3)
                .containsOnly("unchanged");
    }

    @Test
    void replicaThatTheApiServerRefusesFailsWithTheCause() throws IOException {
        Run run = apply("""
                {apiVersion: statemesh.net/v1alpha1, kind: Application, metadata: {name: refused},
                 spec: {annotations: {"bad key!": x}, containers: [{name: c, image: "ok:1"}]}}
                """);

        assertThat(run.code()).as(run.err()).isEqualTo(2);
        assertThat(run.err())
                .containsSubsequence("'refused' failed to start: the API server refuses its replicas.", "bad key!");
    }

    @Test
    void allThatTheZoneRefusesIsToldAndNothingIsWritten() throws IOException {
        String good = "{apiVersion: v1, kind: ConfigMap, metadata: {name: good}}\n";
        Run refused = apply(good + """
                ---
                {apiVersion: extensions/v1beta1, kind: NetworkPolicy, metadata: {name: old}}
                ---
                {apiVersion: v1, kind: Servce, metadata: {name: typo}}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: key}, data: {a: "hush, not base64"}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: good}, data: {a: b}}
                """);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err())
                .contains(
                        "4 mistakes",
                        "all.yaml:3: networkpolicy/old",
                        "this kind is served in networking.k8s.io/v1",
                        "did you mean 'Service'?",
                        "all.yaml:7: secret/key",
                        "is also at")
                .doesNotContain("hush");
        assertThat(apply(good).err()).contains("configmap/good  project default  created");
    }

    @Test
    void aDeploymentIsWaitedForAndExplained() throws IOException {
        Run deployed = apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: told}
                spec:
                  selector: {matchLabels: {app: told}}
                  template: {metadata: {labels: {app: told}}, spec: {containers: [{name: c, image: "ok:1"}]}}
                """);
        assertThat(deployed.code()).as(deployed.err()).isZero();
        assertThat(run("explain", "deploy/told").out())
                .contains("deployment/told: 1/1 ready", "is Available", " is on node-", "would fit");
        assertThat(new ObjectMapper()
                        .readTree(run("explain", "deployment.apps/told", "-o", "json")
                                .out())
                        .path("replicas"))
                .hasSize(1);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> run("history", "deployment/told").out().contains("ScalingReplicaSet"));
        assertThat(run("explain", "service/told").err()).contains("KIND/NAME of one of deployment, statefulset");
        assertThat(run("history", "job/told").code()).isEqualTo(1);
    }

    /** helm/helm#7449, kabanero-io/kabanero-pipelines#391 */
    @Test
    void objectsMayNeedTheNamespaceAndTheDefinitionThatComeWithThem() throws IOException {
        String text = """
                {apiVersion: example.org/v1, kind: Widget, metadata: {name: one, namespace: fresh}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: one, namespace: fresh}}
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: widgets.example.org}
                spec:
                  group: example.org
                  scope: Namespaced
                  names: {kind: Widget, plural: widgets}
                  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
                ---
                {apiVersion: v1, kind: Namespace, metadata: {name: fresh}}
                """;
        assertThat(apply(text, "--dry-run").err())
                .contains("widget/one  project fresh  would be created  (not checked");
        assertThat(apply(text + "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: Bad!, namespace: fresh}}")
                        .err())
                .contains("Nothing was changed", "configmap/Bad!");
        Run run = apply(text);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(apply(text).err())
                .contains("widget/one  project fresh  unchanged", "configmap/one  project fresh  unchanged");
    }

    @Test
    void aProjectMayComeWithItsApplicationsAndTheirVolumes() throws IOException {
        String text = """
                apiVersion: statemesh.net/v1alpha1
                kind: Application
                metadata: {name: db}
                spec: {stopped: true, containers: [{name: db, image: "ok:1"}], volumes: [{name: data, path: /data}]}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                {apiVersion: statemesh.net/v1alpha1, kind: Project, metadata: {name: whole}, spec: {}}
                """;
        assertThat(apply(text, "--project", "whole", "--dry-run").err()).contains("db  would be written  (not checked");
        Run run = apply(text, "--project", "whole");
        assertThat(run.err())
                .containsSubsequence("✓ project/whole  ready", "persistentvolumeclaim/data", "✓ db  stopped");
    }

    @Test
    @Tag("slow")
    void podsThatDoNotComeUpSayWhy() throws IOException {
        Run gone = apply(POD.formatted("gone", "gone:1"));
        assertThat(gone.code()).isEqualTo(2);
        assertThat(gone.err()).contains("SM-ROLLOUT-001", "pod/gone (", "manifest unknown");
        assertThat(apply(POD.formatted("crash", "crash:1"), "--timeout", "1s").err())
                .contains("is not ready after 1 s", "exit code 3");
    }

    @Test
    void chartsAndFlagsForComposeFilesAreToldWhatToDo() throws IOException {
        assertThat(apply(POD.formatted("a", "ok:1"), "--profile", "debug").err())
                .contains("require a compose file");
        Files.writeString(home.resolve("Chart.yaml"), "name: shop");
        assertThat(run("apps", "deploy", "-f", home.toString()).err())
                .contains("is a Helm chart", "| statemesh deploy -f -");
    }

    private Run apply(String text, String... flags) throws IOException {
        Path file = Files.writeString(home.resolve("all.yaml"), text);
        return run(Stream.concat(Stream.of("apps", "deploy", "-f", file.toString()), Stream.of(flags))
                .toArray(String[]::new));
    }
}
