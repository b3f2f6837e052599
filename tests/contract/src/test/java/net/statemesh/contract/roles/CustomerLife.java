// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.contract.StateMeshCommand;
import net.statemesh.machine.SystemProgram;
import net.statemesh.zone.PlayedDeletedStores;

/**
 * All that the owner of a project does in it: with StateMesh's command line, and with kubectl what StateMesh has no command for. Nobody
 * answers for the nodes, so that logs and terminals end in errors; what counts here is who may ask for them.
 */
final class CustomerLife {
    static final String NAME = "alice";
    private static final int NOT_AUTHORISED = 4;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final PlayedCloud zone;
    private final Path home;
    private final StateMeshCommand statemesh;

    CustomerLife(PlayedCloud zone) {
        this.zone = zone;
        this.home = zone.home(NAME);
        this.statemesh = zone.commands(NAME);
    }

    void run() {
        applications();
        replicas();
        runs();
        volumes();
        machines();
        buckets();
        databases();
        fileSystems();
        deletedStores();
        configuration();
        walls();
        members();
        tokens();
    }

    private void applications() {
        type("deploy", "played-mine", "--image", "mine:1", "--replicas", "2");
        type("deploy", "played-mine", "--image", "mine:2", "--dry-run");
        type("deploy", "played-mine", "--image", "mine:2");
        for (String verb : List.of("info", "explain", "history", "releases", "rollback", "restart", "stop", "start")) {
            type("apps", verb, "played-mine");
        }
        type("list");
        assertThat(statemesh.run("templates", "list").out()).contains("wordpress");
        // a master that is quick leaves the command nothing to watch
        zone.stopMaster();
        type("domains", "add", "played-mine.example", "--app", "played-mine");
        zone.startMaster();
        type("domains", "check", "played-mine.example");
        type("domains", "remove", "played-mine.example");
        type("scale", "played-mine", "1");
        kubectl("scale", "application/played-mine", "--replicas=2");
        kubectl("get", "releases,histories");
    }

    private void replicas() {
        type("logs", "played-mine");
        type("apps", "exec", "played-mine", "true");
        String pod = kubectl("get", "pods", "-l", "statemesh.net/application=played-mine", "-o", "name")
                .lines()
                .findFirst()
                .orElseThrow();
        kubectl("logs", pod);
        // what `kubectl top pod NAME` asks where a cluster has it
        kubectl(
                "get",
                "--raw",
                "/apis/metrics.k8s.io/v1beta1/namespaces/" + MasterLife.PROJECT + "/pods/"
                        + pod.substring(pod.indexOf('/') + 1));
        kubectl("exec", pod, "--", "true");
        kubectl("port-forward", pod, ":80");
        kubectl("get", "pods", "--watch", "--request-timeout=1s");
        kubectl("delete", pod);
        StateMeshCommand.Result deleted =
                statemesh.run("delete", "played-mine", "--yes", "--project", MasterLife.PROJECT);
        assertThat(deleted.exitCode()).as(deleted.err()).isZero();
    }

    private void runs() {
        type("run", "mine:1");
        type("deploy", "played-tasks", "--image", "deaf:1", "--replicas", "0");
        StateMeshCommand.Result started =
                statemesh.run("run", "--app", "played-tasks", "--no-wait", "--project", MasterLife.PROJECT);
        type("runs", "cancel", started.out().strip());
        kubectl("get", "runs", "--watch", "--request-timeout=1s");
    }

    /** No storage serves these claims: the owner asks for what the verbs of {@code volumes} would. */
    private void volumes() {
        type("deploy", "played-db", "--image", "db:1", "--volume", "data:/data:1Gi");
        type("volumes", "list");
        String claims = "/api/v1/namespaces/" + MasterLife.PROJECT + "/persistentvolumeclaims";
        try (ApiClient api = new ApiClient(Kubeconfig.read(home.resolve("kubeconfig")))) {
            JsonNode nothing = JsonNodeFactory.instance.objectNode();
            api.mergePatch(claims + "/played-db-data", nothing);
            api.get(claims + "/played-db-data");
            assertThatThrownBy(() -> api.create(claims, nothing)).isInstanceOf(StateMeshException.class);
            assertThatThrownBy(() -> api.mergePatch(ApiPaths.volumes(MasterLife.PROJECT) + "/played", nothing))
                    .isInstanceOf(StateMeshException.class);
        }
        kubectl("get", "volumes", "--watch", "--request-timeout=1s");
        type("delete", "played-db", "--volumes", "--yes");
    }

    private void machines() {
        type("vms", "create", "played-guest", "--image", "tiny", "--no-wait");
        type("vms", "stop", "played-guest");
        kubectl("get", "virtualmachines", "--watch", "--request-timeout=1s");
        type("vms", "delete", "played-guest", "--yes");
    }

    private void buckets() {
        type("buckets", "create", "played-photos", "--no-wait");
        type("buckets", "list");
        kubectl("patch", "bucket", "played-photos", "--type=merge", "-p", "{\"spec\":{\"deleteObjects\":true}}");
        kubectl("get", "buckets", "--watch", "--request-timeout=1s");
        kubectl("delete", "bucket", "played-photos", "--wait=false");
    }

    private void databases() {
        type("databases", "create", "played-shop", "--no-wait");
        kubectl("patch", "database", "played-shop", "--type=merge", "-p", "{\"spec\":{\"deleteBackups\":true}}");
        kubectl("get", "databases", "--watch", "--request-timeout=1s");
        kubectl("delete", "database", "played-shop");
    }

    private void fileSystems() {
        type("files", "create", "played-uploads", "--no-wait");
        type("files", "list");
        type("files", "update", "played-uploads", "--size", "1Gi", "--no-wait");
        kubectl("get", "filesystems", "--watch", "--request-timeout=1s");
        type("files", "delete", "played-uploads", "--purge", "--yes");
    }

    private void deletedStores() {
        String id = new PlayedDeletedStores(zone.admin(), MasterLife.PROJECT)
                .pretend(StoreKind.DATABASE, "played-gone")
                .name();
        type("deleted", "list");
        kubectl("get", "deletedstores", "--watch", "--request-timeout=1s");
        kubectl("patch", "deletedstore", id, "--type=merge", "-p", "{\"spec\":{\"purge\":true}}");
    }

    /** Applications name Secrets and ConfigMaps, which people make and change with kubectl. */
    private void configuration() {
        kubectl("create", "secret", "generic", "played", "--from-literal=k=v");
        kubectl("create", "configmap", "played", "--from-literal=k=v");
        for (String kind : List.of("secrets", "configmaps")) {
            kubectl("get", kind);
            kubectl("patch", kind, "played", "--type=merge", "-p", "{\"metadata\":{\"labels\":{\"l\":\"v\"}}}");
            kubectl("delete", kind, "played");
        }
    }

    /** Why was something refused? */
    private void walls() {
        kubectl("describe", "resourcequotas,networkpolicies");
    }

    private void members() {
        Resource<RoleBinding> console = zone.admin()
                .rbac()
                .roleBindings()
                .inNamespace(MasterLife.PROJECT)
                .withName(ConsoleNames.MEMBERS_ROLE);
        type("members", "add", "played-bob", "--role", "developer");
        await().atMost(PATIENCE).until(console::get, Objects::nonNull);
        type("members", "remove", "played-bob");
        await().atMost(PATIENCE).until(() -> console.get() == null);
        // This member stays, so that the console's binding shows which role the master has bound.
        type("members", "add", "played-carol");
        await().atMost(PATIENCE).until(console::get, Objects::nonNull);
    }

    /** The token stays, so that its Role shows which permissions the master has granted. */
    private void tokens() {
        assertThat(statemesh.run("projects", "list").out()).contains(MasterLife.PROJECT);
        type("tokens", "create", "played-ci", "--app", "played-tasks");
        await().atMost(PATIENCE)
                .until(() -> zone
                        .admin()
                        .rbac()
                        .roles()
                        .inNamespace(MasterLife.PROJECT)
                        .withLabel(UserNames.RELEASES_LABEL)
                        .list()
                        .getItems()
                        .stream()
                        .anyMatch(role -> !role.getRules().isEmpty()));
        type("tokens", "create", "played-short", "--app", "played-tasks");
        type("tokens", "revoke", "played-short");
        kubectl("get", "all,endpoints");
        kubectl(
                "get",
                kubectl("get", "releases", "-o", "name").lines().findFirst().orElseThrow());
    }

    private void type(String... words) {
        List<String> line = new ArrayList<>(Arrays.asList(words));
        line.addAll(List.of("--project", MasterLife.PROJECT));
        StateMeshCommand.Result result = statemesh.run(line.toArray(String[]::new));
        assertThat(result.exitCode()).as(line + "\n" + result.err()).isNotEqualTo(NOT_AUTHORISED);
    }

    private String kubectl(String... words) {
        List<String> line = new ArrayList<>(List.of(
                "kubectl", "--kubeconfig", home.resolve("kubeconfig").toString(), "--namespace", MasterLife.PROJECT));
        line.addAll(Arrays.asList(words));
        ProcessBuilder command = new ProcessBuilder(line)
                .redirectError(home.resolve("kubectl.err").toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        command.environment().put("HOME", home.toString());
        // Older clients execute over SPDY, which needs another permission than the WebSocket of `apps exec`.
        command.environment().put("KUBECTL_REMOTE_COMMAND_WEBSOCKETS", "false");
        try {
            SystemProgram.Result ended =
                    SystemProgram.of(command).limit(PATIENCE).run();
            assertThat(ended.late()).as("%s", line).isFalse();
            return ended.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
