// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.cli.client.DeployToken;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What happens to the dependents of volumes, members and deploy tokens when commands change them. */
class CommandDependentsTest extends EndToEndFixture {
    private static final int NOT_AUTHORISED = 4;

    @TempDir
    Path laptop;

    private KubernetesClient client;
    private Map<String, String> token;

    /** The rows share a project, and run in this order. The laptop is Bob's. */
    @TestFactory
    Stream<DynamicTest> noChangeLosesDataOrWidensAccessSilently() {
        Config config =
                Config.fromKubeconfig(zone.folder().resolve("kubeconfig").toFile());
        config.setClientKeyAlgo("EC");
        client = new KubernetesClientBuilder().withConfig(config).build();
        byte[] credentials = ok(admin("users add bob")).out().getBytes(StandardCharsets.UTF_8);
        ok(admin("projects create team --owner ada"));
        ok(run(Map.of(), laptop, credentials, "login"));
        return Stream.of(
                row("application deleted with volumes", "Deployment", "the volume stays", this::applicationDeleted),
                row("volumes deleted too", "Deployment that the caller cannot see", "it is refused", this::hiddenUser),
                row("manifest deployed", "file system", "it is refused", this::managedApplication),
                row("member removed", "deploy token", "the zone ends it", this::memberRemoved),
                row("project recreated", "member and deploy token", "neither returns", this::projectRecreated));
    }

    private static DynamicTest row(String change, String dependent, String outcome, Executable check) {
        return DynamicTest.dynamicTest(change + " | " + dependent + " | " + outcome, check);
    }

    @AfterEach
    void closeClient() {
        client.close();
    }

    private void applicationDeleted() {
        client.resourceList("""
                        ---
                        {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: shared},
                         spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                        ---
                        {apiVersion: apps/v1, kind: Deployment, metadata: {name: chart},
                         spec: {replicas: 0, selector: {matchLabels: {app: chart}},
                          template: {metadata: {labels: {app: chart}},
                           spec: {containers: [{name: a, image: a}],
                            volumes: [{name: a, persistentVolumeClaim: {claimName: shared}}]}}}}
                        """).inNamespace("default").create();
        ok(admin("deploy db --image db:1 --volume shared:/data --no-wait"));

        assertThat(ok(admin("apps delete db --volumes --yes")).err()).contains("kept  volume shared");
    }

    private void hiddenUser() {
        client.resourceList("""
                        ---
                        {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: storage},
                         rules: [{apiGroups: ['', statemesh.net], verbs: ['*'],
                          resources: [applications, volumes, persistentvolumeclaims]}]}
                        ---
                        {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: storage},
                         roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: storage},
                         subjects: [{kind: ServiceAccount, name: bob, namespace: %s}]}
                        """.formatted(UserNames.NAMESPACE))
                .inNamespace("default")
                .create();

        ok(admin("deploy db --image db:1 --volume shared:/data --no-wait"));

        Run refused = bob("apps delete db --volumes --yes -p default");
        assertThat(refused.code()).isEqualTo(NOT_AUTHORISED);
        assertThat(refused.err()).contains("deployments");
        ok(bob("volumes info shared -p default"));
    }

    private void managedApplication() throws IOException {
        String manifest = """
                ---
                {apiVersion: statemesh.net/v1alpha1, kind: Application, metadata: {name: managed%s},
                 spec: {containers: [{name: a, image: '%s'}]}}
                """;
        String owner =
                client.namespaces().withName("default").get().getMetadata().getUid();
        String managed =
                ", labels: {%s: media}, ownerReferences: [{apiVersion: v1, kind: Namespace, name: default, uid: %s}]"
                        .formatted(FileSystemNames.LABEL, owner);
        client.resource(manifest.formatted(managed, "a:1"))
                .inNamespace("default")
                .create();
        Path file = Files.writeString(laptop.resolve("managed.yaml"), manifest.formatted("", "a:2"));

        assertThat(run("deploy", "-f", file.toString(), "--no-wait").err()).contains("only the files commands");
    }

    private void memberRemoved() {
        ok(admin("members add bob --role owner -p team"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> bob("projects list").out().contains("team"));
        token = Map.of(
                DeployToken.VARIABLE,
                ok(bob("tokens create ci --app web -p team")).out());

        ok(deployWithToken());

        ok(admin("members remove bob -p team --yes"));
        assertThat(bob("apps list -p team").code()).isEqualTo(NOT_AUTHORISED);
        await().atMost(Duration.ofMinutes(1)).until(() -> deployWithToken().code() == NOT_AUTHORISED);
    }

    private void projectRecreated() {
        ok(admin("members add bob -p team"));
        ok(bob("apps list -p team"));
        token = Map.of(
                DeployToken.VARIABLE,
                ok(admin("tokens create kept --app web -p team")).out());

        ok(admin("projects delete team --yes"));
        ok(admin("projects create team --owner eve --reuse-name"));

        assertThat(bob("apps list -p team").code()).isEqualTo(NOT_AUTHORISED);
        assertThat(deployWithToken().code()).isEqualTo(NOT_AUTHORISED);
    }

    private Run deployWithToken() {
        return run(token, laptop, "deploy", "web", "--image", "web:1", "--dry-run");
    }

    private Run admin(String line) {
        return run(line.split(" ", -1));
    }

    private Run bob(String line) {
        return run(Map.of(), laptop, line.split(" ", -1));
    }

    private static Run ok(Run run) {
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }
}
