// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that are too large, too late or somebody else's business. */
abstract class BadRequests extends ZoneSubject<Zone> {
    private static final long TWO_GIB = 2L << 30;

    @TempDir
    Path folder;

    private Path authority;
    private String server;

    BadRequests(Zone zone) {
        super(zone);
    }

    @BeforeAll
    final void readKubeconfig(@TempDir Path credentials) throws IOException {
        JsonNode config =
                zone.kubectl("config", "view", "--flatten", "-o", "json").json();
        JsonNode cluster = config.at("/clusters/0/cluster");
        server = cluster.path("server").asText();
        authority = Files.write(
                credentials.resolve("ca.crt"),
                cluster.path("certificate-authority-data").binaryValue());
    }

    @BeforeAll
    final void makeProjects() {
        for (String project : List.of("mine", "theirs")) {
            zone.createProject(project);
        }
        zone.kubectl("-n", "mine", "create", "serviceaccount", "worker").succeeded();
        zone.kubectl(
                        "-n",
                        "mine",
                        "create",
                        "rolebinding",
                        "worker",
                        "--clusterrole=statemesh-project-owner",
                        "--serviceaccount=mine:worker")
                .succeeded();
    }

    @AfterAll
    final void deleteProjects() {
        for (String project : List.of("mine", "theirs")) {
            zone.admin().ok("projects", "delete", project, "--yes");
        }
    }

    @Test
    void twoGibibytesAreRefusedByTheRouterWhichGoesOnServing() throws IOException {
        String url = zone.url(Zone.EXAMPLE);
        Shell.Result answer = zone.curl(
                url, "--http1.1", "-T", twoGibibytes(folder).toString(), "-X", "POST", "-w", "\n%{http_code}");
        assertThat(answer.out()).as(answer.all()).endsWith("\n413").contains("request");
        assertServes(url);
    }

    @Test
    void expiredTokenIsRefusedAndChangesNothing() throws IOException {
        String token = zone.kubectl("-n", "mine", "create", "token", "worker").succeeded();
        as(token, "apps", "list", "--project", "mine").succeeded();
        assertThat(signed(token, Instant.now().plusSeconds(600)))
                .as("the test signs as the API server does")
                .satisfies(good -> as(good, "apps", "list", "--project", "mine").succeeded());

        // Kubernetes forgives clocks that differ by a minute
        String expired = signed(token, Instant.now().minusSeconds(120));
        Shell.Result result = as(expired, "apps", "deploy", "late", "--image", "a:1", "--project", "mine");
        assertThat(result.exitCode()).as(result.all()).isEqualTo(4);
        assertThat(result.err())
                .contains("error SM-CLIENT-002")
                .contains("expired")
                .contains("new")
                .doesNotContain(expired);
        assertThat(zone.kubectl("-n", "mine", "get", "applications", "-o", "name")
                        .out())
                .isEmpty();
    }

    @Test
    void foreignProjectIsClosedForReadingAndWriting() throws IOException {
        String token = zone.kubectl("-n", "mine", "create", "token", "worker").succeeded();
        for (List<String> command : List.of(
                List.of("apps", "list"),
                List.of("apps", "deploy", "intruder", "--image", "a:1"),
                List.of("apps", "logs", "anything"),
                List.of("apps", "delete", "anything", "--yes"))) {
            List<String> there = new ArrayList<>(command);
            there.addAll(List.of("--project", "theirs"));
            Shell.Result result = as(token, there.toArray(String[]::new));
            assertThat(result.exitCode()).as(result.all()).isEqualTo(4);
            assertThat(result.err()).contains("error SM-CLIENT-003").contains("theirs");
        }
        assertThat(zone.kubectl("-n", "theirs", "get", "applications,pods", "-o", "name")
                        .out())
                .isEmpty();
    }

    /** A command of somebody who has nothing but a token. */
    private Shell.Result as(String token, String... command) throws IOException {
        Path theirs = Files.createDirectories(folder.resolve("theirs"));
        Path kubeconfig = theirs.resolve("kubeconfig");
        Files.writeString(kubeconfig, """
                apiVersion: v1
                kind: Config
                clusters: [{name: zone, cluster: {server: "%s", certificate-authority: "%s"}}]
                users: [{name: worker, user: {token: "%s"}}]
                contexts: [{name: worker, context: {cluster: zone, user: worker, namespace: mine}}]
                current-context: worker
                """.formatted(server, authority, token));
        List<String> line = new ArrayList<>(List.of(Shell.statemesh()));
        line.addAll(List.of(command));
        line.addAll(List.of("--data", theirs.toString()));
        return zone.shell().run(line);
    }

    /** The same token with another end, signed with the zone's own key (RFC 7515). */
    private String signed(String token, Instant end) {
        String[] parts = token.strip().split("\\.", -1);
        String claims = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8)
                .replaceAll(
                        "\"(iat|nbf)\":\\d+", "\"$1\":" + end.minusSeconds(3600).getEpochSecond())
                .replaceAll("\"exp\":\\d+", "\"exp\":" + end.getEpochSecond());
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        String body = parts[0] + "." + encoder.encodeToString(claims.getBytes(StandardCharsets.UTF_8));
        return body + "." + encoder.encodeToString(zone.tokenSignature(body));
    }

    /** Takes no room on the disk. */
    static Path twoGibibytes(Path folder) throws IOException {
        Path file = folder.resolve("huge");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(TWO_GIB);
        }
        return file;
    }
}
