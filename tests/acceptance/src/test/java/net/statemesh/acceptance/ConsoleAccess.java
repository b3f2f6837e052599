// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A member's way through the zone's console, from signing in to being removed. curl plays the browser. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ConsoleAccess extends ZoneSubject<EmbeddedZone> {
    private static final String USER = "dora";
    private static final String MEMBER = "/api/projects/default/members/" + USER;
    private static final int NOT_AUTHORISED = 4;

    private final Actor member;
    private String console;

    private record Response(int status, String body) {
        JsonNode json() {
            assertThat(status).as(body).isBetween(200, 204);
            return Shell.json(body);
        }
    }

    ConsoleAccess(EmbeddedZone zone) {
        super(zone);
        member = new Actor(zone.home().resolve(USER), zone.home().resolve(USER + "/login"));
    }

    @BeforeAll
    void signIn() throws IOException {
        Files.createDirectories(member.home());
        follow("admin", zone.admin());
        follow(Zone.OWNER, zone.owner());
        String credentials = zone.admin().ok("users", "add", USER).strip();
        request(USER, "POST", "/api/login/token", "{\"token\": \"" + credentials + "\"}")
                .json();
    }

    @Test
    @Order(1)
    void linksSignInAndTheRouterKeepsTheHostForTheConsole() {
        assertThat(get("admin", "/api/session").json().path("administrator").asBoolean())
                .isTrue();
        assertThat(get(Zone.OWNER, "/api/projects").json().findValuesAsText("role"))
                .containsOnly("owner");
        assertThat(get(USER, "/api/projects").json().path("items")).isEmpty();
        assertThat(zone.curl(
                                console + "/api/session",
                                "-b",
                                cookies("admin"),
                                "-H",
                                "Origin: " + zone.url(Zone.EXAMPLE))
                        .succeeded())
                .contains("SM-CONSOLE-003");

        String host = URI.create(console).getHost();
        String ingresses = "/api/k8s/apis/networking.k8s.io/v1/namespaces/default/ingresses";
        request(Zone.OWNER, "POST", ingresses, """
                {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "console"}, "spec": {"rules": [{"host": "%s",
                 "http": {"paths": [{"path": "/api/zone", "pathType": "Exact", "backend": {"service": {"name": "%s", "port": {"number": 8080}}}}]}}]}}
                """.formatted(host, Zone.EXAMPLE))
                .json();
        await().untilAsserted(() -> assertThat(get(Zone.OWNER, "/api/k8s/api/v1/namespaces/default/events")
                        .body())
                .contains("the zone's console has this name"));
        assertThat(get(USER, "/api/zone").json().path("url").asText()).isEqualTo(console);
        request(Zone.OWNER, "DELETE", ingresses + "/console", "").json();
        assertThat(zone.curl("http://" + host + ":" + zone.httpPort() + "/api/zone", "-i")
                        .succeeded())
                .containsIgnoringCase("location: " + console + "/api/zone");
    }

    @Test
    @Order(2)
    void viewerLogsInThroughTheBrowserAndChangesNothing() throws IOException {
        ok("members", "add", USER);
        Path log = member.home().resolve("login.log");
        try (Companion _ = Companion.process(
                log,
                "env",
                "HOME=" + member.home(),
                Shell.statemesh(),
                "login",
                console,
                "--ca",
                zone.folder() + "/ca.crt",
                "--data",
                member.folder().toString())) {
            Matcher shown =
                    Pattern.compile("code (\\S{9}):\\s+\\S+request=(\\w{64})").matcher("");
            await().until(() -> shown.reset(Files.readString(log)).find());
            request(
                            USER,
                            "POST",
                            "/api/cli/approve",
                            "{\"code\": \"%s\", \"request\": \"%s\"}".formatted(shown.group(1), shown.group(2)))
                    .json();
            await().untilAsserted(() -> assertThat(log).content().contains("logged in"));
        }

        assertThat(member.ok("apps", "info", Zone.EXAMPLE)).contains(Zone.EXAMPLE);
        assertThat(get(
                                USER,
                                "/api/k8s/api/v1/namespaces/default/pods/"
                                        + Replicas.names(zone, Zone.EXAMPLE).getFirst() + "/log")
                        .status())
                .isEqualTo(200);
        assertThat(member.statemesh("apps", "scale", Zone.EXAMPLE, "0").exitCode())
                .isEqualTo(NOT_AUTHORISED);
        assertThat(throughConsole()
                        .run(Shell.statemesh(), "exec", Zone.EXAMPLE, "--", "true")
                        .exitCode())
                .isEqualTo(NOT_AUTHORISED);
        assertThat(request(USER, "POST", "/api/projects/default/deploy", "{\"name\": \"hello\", \"replicas\": 0}")
                        .status())
                .isEqualTo(403);
        assertThat(request(
                                USER,
                                "POST",
                                "/api/projects/default/operations/delete-application/plan",
                                "{\"input\": {\"name\": \"hello\"}}")
                        .status())
                .isEqualTo(403);
    }

    @Test
    @Order(3)
    void developersTerminalIsAuditedAndEndsWithTheMembership() throws IOException {
        request(Zone.OWNER, "PUT", MEMBER, "{\"role\": \"developer\"}").json();
        Shell shell = throughConsole();

        assertThat(shell.run(
                                "sh",
                                "-c",
                                "head -c 3000000 /dev/zero | \"$0\" exec -i hello -- busybox wc -c",
                                Shell.statemesh())
                        .succeeded()
                        .strip())
                .isEqualTo("3000000");
        String terminal = """
                "$0" exec hello -- busybox sh -c 'echo open; busybox sleep 300; echo survived' |
                    while read -r line; do echo "$line"; "$0" members remove dora --data "$1"; done""";
        assertThat(shell.run(
                                "sh",
                                "-c",
                                terminal,
                                Shell.statemesh(),
                                zone.owner().folder().toString())
                        .out())
                .contains("open")
                .doesNotContain("survived");

        assertThat(get(USER, "/api/projects/default/audit").status()).isEqualTo(403);
        await().untilAsserted(() -> assertThat(ok("audit", "--limit", "5000"))
                .containsPattern("dora +exec +pods hello-")
                .containsPattern("owner +create +rolebindings statemesh-viewer-dora")
                .containsPattern("owner +delete +rolebindings statemesh-developer-dora")
                .doesNotContainPattern("dora +(patch|delete)"));
    }

    @Test
    @Order(4)
    void selfServiceProjectIsCreatedAndDeletedWithTheCli() {
        zone.admin().ok("users", "settings", "selfService=true");
        try {
            String name = member.statemesh("projects", "create", "mine", "-o", "json")
                    .json()
                    .path("name")
                    .asText();

            assertThat(name).startsWith("mine-");
            assertThat(get(Zone.OWNER, "/api/projects").body()).doesNotContain(name);
            String secret = "{\"apiVersion\": \"v1\", \"kind\": \"Secret\", \"metadata\": {\"name\": \"first\"}}";
            request(USER, "POST", "/api/k8s/api/v1/namespaces/" + name + "/secrets", secret)
                    .json();
            member.ok("projects", "delete", name, "--yes");
            await().untilAsserted(() ->
                    assertThat(get("admin", "/api/projects").body()).doesNotContain(name));
        } finally {
            zone.admin().ok("users", "settings", "selfService=");
        }
    }

    @Test
    @Order(5)
    void logoutRevokesTheLoginOfTheCli() {
        assertThat(get(USER, "/api/logins").json().findValuesAsText("kind"))
                .containsExactlyInAnyOrder("browser", "cli");

        member.ok("logout", "--data", member.folder().toString());

        assertThat(get(USER, "/api/logins").json().findValuesAsText("kind")).containsExactly("browser");
        zone.admin().ok("users", "logins", USER, "--revoke", "all");
        await().until(() -> get(USER, "/api/session").status() == 401);
    }

    /** Returns the member's shell with the kubeconfig of a zone whose API server is not public. */
    final Shell throughConsole() throws IOException {
        Path folder = Files.createDirectories(member.home().resolve("remote"));
        Files.writeString(folder.resolve("kubeconfig"), """
                {"apiVersion": "v1", "kind": "Config", "current-context": "zone",
                 "clusters": [{"name": "zone", "cluster": {"server": "%s/api/k8s", "certificate-authority": "%s/ca.crt"}}],
                 "users": [{"name": "dora", "user": {"token": "%s"}}],
                 "contexts": [{"name": "zone", "context": {"cluster": "zone", "user": "dora"}}]}
                """.formatted(
                        console,
                        zone.folder(),
                        Shell.json(member.kubeconfig()).findPath("token").asText()));
        Path hosts = Files.writeString(
                folder.resolve("hosts"),
                "127.0.0.1 localhost " + URI.create(console).getHost() + "\n");
        return new Actor(member.home(), folder).shell().with("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
    }

    /** Opens the link of {@code statemesh console} in a browser. */
    private void follow(String browser, Actor actor) {
        String[] link = actor.statemesh("console", "-o", "json")
                .json()
                .path("url")
                .asText()
                .split("/#/signin\\?link=", 2);
        console = link[0];
        assertThat(request(browser, "POST", "/api/login/link", "{\"code\": \"" + link[1] + "\"}")
                        .json()
                        .path("user")
                        .asText())
                .isEqualTo(browser);
    }

    private Response get(String browser, String path) {
        return request(browser, "GET", path, "");
    }

    private Response request(String browser, String method, String path, String body) {
        String output = zone.curl(
                        console + path,
                        "--max-time",
                        "60",
                        "-X",
                        method,
                        "-d",
                        body,
                        "-b",
                        cookies(browser),
                        "-c",
                        cookies(browser),
                        "-H",
                        "Origin: " + console,
                        "-H",
                        "Content-Type: application/json",
                        "-w",
                        "%{http_code}")
                .succeeded();
        int end = output.length() - 3;
        return new Response(Integer.parseInt(output.substring(end)), output.substring(0, end));
    }

    private String cookies(String browser) {
        return member.home().resolve(browser + ".cookies").toString();
    }
}
