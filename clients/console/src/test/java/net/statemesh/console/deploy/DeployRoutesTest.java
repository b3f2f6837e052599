// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.compose.Stack;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestConsole;
import net.statemesh.console.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The zone has no nodes, so the applications have no replicas. The end-to-end tests cover builds and rollouts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeployRoutesTest {
    private static final String CANARY = "of-the-server";

    private final TestConsole console = TestConsole.reset();
    private final String name = console.name("owner");
    private final TestBrowser owner = console.signedIn(name);
    private final String project = console.project(name);
    private final String base = "/api/projects/" + project;

    @Test
    void planChangesNothingAndDeletionRemovesTheSecretsOfADeploy() {
        Map<String, Object> request =
                Map.of("name", "shop", "image", "nginx:1", "replicas", 0, "secretEnv", Map.of("KEY", "hidden"));

        TestBrowser.Response plan = owner.post(base + "/plan", request).expect(200);
        assertThat(plan.at("/applications/0/change")).isEqualTo("created");
        assertThat(plan.text()).doesNotContain("hidden");
        assertThat(objects()).isEmpty();

        List<String> lines =
                owner.post(base + "/deploy", request).expect(200).text().lines().toList();
        assertThat(lines.getFirst()).contains("\"type\":\"progress\"");
        assertThat(lines.getLast()).contains("\"type\":\"result\"", "\"change\":\"created\"");
        assertThat(objects()).hasSize(2);

        owner.post(base + "/deploy", Map.of("name", "shop", "image", "nginx:2", "onlyNew", true))
                .expect(409);
        owner.perform(project, "delete-application", Map.of("name", "shop"));
        assertThat(objects()).isEmpty();
    }

    @Test
    void deletionRemovesTheSecretsOfEarlierReleases() {
        owner.post(
                        base + "/deploy",
                        Map.of("name", "shop", "image", "nginx:1", "replicas", 0, "secretEnv", Map.of("KEY", "hidden")))
                .expect(200);
        owner.post(base + "/deploy", Map.of("name", "shop", "unsetEnv", List.of("KEY")))
                .expect(200);
        assertThat(objects()).hasSize(2);

        owner.perform(project, "delete-application", Map.of("name", "shop"));

        assertThat(objects()).isEmpty();
    }

    @Test
    void accountWithoutAccessToSecretsDeletesAnApplicationThatHasNone() {
        owner.post(base + "/deploy", Map.of("name", "plain", "image", "nginx:1", "replicas", 0))
                .expect(200);
        String member = console.name("cleaner");
        TestBrowser cleaner = console.signedIn(member);
        owner.send("PUT", base + "/members/" + member, Map.of("role", "viewer")).expect(204);
        String rbac = "/api/k8s/apis/rbac.authorization.k8s.io/v1/namespaces/" + project;
        Map<String, String> metadata = Map.of("name", member);
        owner.post(
                        rbac + "/roles",
                        Map.of(
                                "metadata",
                                metadata,
                                "rules",
                                List.of(Map.of(
                                        "apiGroups",
                                        List.of("statemesh.net"),
                                        "resources",
                                        List.of("applications"),
                                        "verbs",
                                        List.of("patch", "delete")))))
                .expect(201);
        owner.post(
                        rbac + "/rolebindings",
                        Map.of(
                                "metadata",
                                metadata,
                                "roleRef",
                                Map.of("kind", "Role", "name", member),
                                "subjects",
                                List.of(Map.of(
                                        "kind", "ServiceAccount", "name", member, "namespace", "statemesh-users"))))
                .expect(201);
        cleaner.get("/api/k8s/api/v1/namespaces/" + project + "/secrets").expect(403);

        cleaner.perform(project, "delete-application", Map.of("name", "plain"));

        assertThat(objects()).isEmpty();
    }

    @Test
    void composeFileReplacesOnlyTheServicesOfItsOwnName() {
        String own = console.project(name);
        String path = "/api/projects/" + own;
        String file = "services: {db: {image: '%s', deploy: {replicas: 0}}}";
        owner.post(path + "/deploy", Map.of("compose", file.formatted("blog:1")))
                .expect(200);
        String stack = console.administrator()
                .get(ApiPaths.application(own, "db"))
                .at("/metadata/labels")
                .path(Stack.LABEL)
                .asText();

        owner.post(path + "/plan", Map.of("compose", file.formatted("blog:1"))).expect(200);
        assertThat(owner.post(path + "/deploy", Map.of("compose", file.formatted("stats:1")))
                        .expect(400)
                        .text())
                .contains("db is there already, from the compose project '" + stack + "'");
        owner.post(path + "/plan", Map.of("compose", file.formatted("stats:1"), "name", "stats"))
                .expect(400);
        assertThat(owner.post(path + "/plan", Map.of("compose", file.formatted("blog:2"), "name", stack))
                        .expect(200)
                        .at("/applications/0/change"))
                .isEqualTo("updated");
    }

    @Test
    void deployOverTheQuotaIsRefusedAndChangesNothing() {
        String own = console.project(name);
        ObjectNode quota = Json.object();
        quota.withObject("/spec/quota").put("cpu", "1");
        console.administrator().mergePatch(ApiPaths.project(own), quota);
        String service = "{image: a, deploy: {resources: {reservations: {cpus: 0.6}}}}";
        String manifest = """
                {apiVersion: statemesh.net/v1alpha1, kind: Application, metadata: {name: a},
                 spec: {containers: [{name: a, image: a, resources: {requests: {cpu: "2"}}}]}}
                """;

        for (Map<String, Object> request : List.<Map<String, Object>>of(
                Map.of("name", "shop", "image", "a", "replicas", 3, "cpu", "1", "secretEnv", Map.of("A", "b")),
                Map.of("compose", "services: {a: " + service + ", b: " + service + "}"),
                Map.of("compose", manifest))) {
            for (String verb : List.of("/plan", "/deploy")) {
                assertThat(owner.post("/api/projects/" + own + verb, request).text())
                        .contains("SM-ROLLOUT-005", "and the quota is 1");
            }
        }

        assertThat(console.administrator().list(ApiPaths.applications(own))).isEmpty();
        assertThat(console.administrator().list(ApiPaths.secrets(own)))
                .noneMatch(secret -> secret.at("/metadata/name").asText().contains("shop"));
    }

    @Test
    void viewerAndStrangerAreRefused() {
        String member = console.name("viewer");
        TestBrowser viewer = console.signedIn(member);
        owner.send("PUT", base + "/members/" + member, Map.of("role", "viewer")).expect(204);

        for (TestBrowser browser : List.of(viewer, console.signedIn(console.name("stranger")))) {
            for (String verb : List.of("/plan", "/deploy")) {
                browser.post(base + verb, Map.of("name", "shop")).expect(403);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            []                                                                       | is not an object
            {"image": "a"}                                                           | 'name'
            {"name": "a", "image": "a", "replica": 2}                                | 'replica'
            {"name": "a", "image": "a", "port": "80"}                                | 'port'
            {"name": "a", "image": "a", "env": {"A": 1}}                             | 'env'
            {"name": "a", "image": "a", "git": "https://git.example/a"}              | 'git'
            {"name": "a", "image": "a", "volumes": [{"name": "d"}]}                  | 'volumes[0].path'
            {"name": "a", "image": "a", "cpu": "1e99999999"}                         | cpu
            {"name": "a", "image": "a", "memory": "much"}                            | memory
            {"name": "a", "image": "a", "buildEnv": {"A": "b"}}                      | 'buildEnv'
            {"compose": "services: {}", "name": "My Shop"}                           | 'name'
            {"name": "../a", "image": "a"}                                           | ../a
            {"compose": "services: {}", "files": {"../.env": ""}}                    | ../.env
            """)
    @Timeout(30)
    void mistakeIsNamed(String body, String named) {
        assertThat(owner.post(base + "/plan", body).expect(400).text()).contains(named);
    }

    @Test
    void composeFileIsLimitedToTheDocumentedSize() {
        String file = "services: {web: {image: nginx}}\n#";
        String largest = file + "x".repeat((128 << 10) - file.length());

        owner.post(base + "/plan", Map.of("compose", largest)).expect(200);
        assertThat(owner.post(base + "/plan", Map.of("compose", largest + "x")).text())
                .contains("limit of 128 KiB");
    }

    @Test
    void composeSeesOnlyTheVariablesOfTheRequest() {
        String compose = """
                services:
                  web: {image: nginx, command: ['${PATH:-no path}', '${HOME:-no home}', '$GIVEN', '$IN_FILE'], environment: [PATH]}
                """;

        TestBrowser.Response plan = owner.post(
                        base + "/plan",
                        Map.of(
                                "compose",
                                compose,
                                "variables",
                                Map.of("GIVEN", "given"),
                                "files",
                                Map.of(".env", "IN_FILE=in-file")))
                .expect(200);

        assertThat(plan.text())
                .contains("no path", "no home", "given", "in-file")
                .doesNotContain(System.getenv("PATH"));
    }

    /** Every file exists and is valid, so the CLI would accept each of these. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "services: {web: {image: nginx, env_file: '@/.env'}}",
                "services: {web: {image: nginx, env_file: '../../..@/.env'}}",
                "include: ['@/compose.yaml']",
                "services: {web: {extends: {file: '@/compose.yaml', service: web}}}",
                "services: {web: {build: '@'}}",
                "services: {web: {build: {context: ., dockerfile: '@/Dockerfile'}}}",
                "services: {web: {image: nginx, volumes: ['../../..@/.env:/etc/a.conf:ro']}}",
                "{services: {web: {image: nginx, secrets: [key]}}, secrets: {key: {file: '@/.env'}}}",
                "{services: {web: {image: nginx, configs: [key]}}, configs: {key: {file: '@/.env'}}}"
            })
    void composeCannotReadTheServersFiles(String compose, @TempDir Path disk) throws IOException {
        Files.writeString(disk.resolve(".env"), "A=" + CANARY);
        Files.writeString(disk.resolve("compose.yaml"), "services: {web: {image: " + CANARY + "}}");
        Files.writeString(disk.resolve("Dockerfile"), "FROM " + CANARY);

        String response = owner.post(base + "/plan", Map.of("compose", compose.replace("@", disk.toString())))
                .expect(400)
                .text();

        assertThat(response).contains("does not exist").doesNotContain(CANARY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/srv/repository",
                "./repository",
                "file:///srv/repository",
                "ssh://git.example/a",
                "git@git.example:a"
            })
    void gitAddressMustBeOneOfHttp(String address) {
        assertThat(owner.post(base + "/deploy", Map.of("name", "web", "git", address))
                        .expect(400)
                        .at("/message"))
                .contains("accepts only https://");
    }

    @Test
    void serverConnectsToNoAddressOfARequest() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + listener.getLocalPort();
            for (Map<String, Object> request : List.<Map<String, Object>>of(
                    Map.of("name", "far", "image", address + "/image:1", "replicas", 0),
                    Map.of("name", "far", "git", "http://" + address + "/a.git"),
                    Map.of("compose", "include: ['http://" + address + "/compose.yaml']"),
                    Map.of("compose", "services: {far: {build: 'http://" + address + "/a.git'}}"))) {
                owner.post(base + "/plan", request);
                owner.post(base + "/deploy", request);
            }
            owner.perform(project, "delete-application", Map.of("name", "far"));

            listener.setSoTimeout(1);
            assertThatThrownBy(listener::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void smallFilesCannotExpandWithoutLimit() {
        String large = "x".repeat(40_000);
        String many =
                IntStream.range(0, 1_000).mapToObj(i -> "k" + i + ": %1$s").collect(Collectors.joining(", ", "{", "}"));
        for (String compose : List.of(
                "services: {web: {image: a, environment: " + many.formatted("$LARGE") + "}}",
                "{x-large: &large " + large + ", x-many: " + many.formatted("*large ") + "}",
                "services: " + many.formatted("{image: a, env_file: .env}"),
                "services: " + many.formatted("{image: a, environment: [LARGE]}"),
                "{services: " + many.formatted("{image: a, secrets: [s]}") + ", secrets: {s: {environment: LARGE}}}",
                "{kind: ConfigMap, large: &large " + large + ", data: " + many.formatted("*large ") + "}")) {
            assertThat(owner.post(base + "/plan", Map.of("compose", compose, "files", Map.of(".env", "LARGE=" + large)))
                            .expect(400)
                            .at("/message"))
                    .contains("exceeds the limit");
        }
        owner.post(base + "/plan", Map.of("compose", large.repeat(4))).expect(413);
    }

    private List<JsonNode> objects() {
        return Stream.of(ApiPaths.applications(project), "/api/v1/namespaces/" + project + "/secrets")
                .flatMap(path -> console.administrator().list(path).stream())
                .filter(object -> object.at("/metadata/name").asText().contains("shop"))
                .toList();
    }
}
