// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two projects side by side. A refused connection is not answered, so that each try ends by its own limit. */
abstract class ProjectWalls extends ZoneSubject<EmbeddedZone> {
    private static final String PROJECT = "neighbour";
    private static final String OPEN = """
            {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "visitors", "namespace": "neighbour"},
             "spec": {"podSelector": {}, "ingress": [{"from": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}}}]}]}}
            """;

    @TempDir
    Path files;

    ProjectWalls(EmbeddedZone zone) {
        super(zone);
    }

    @BeforeAll
    final void deployBoth(@TempDir Path folder) {
        zone.createProject(PROJECT);
        ok("apps", "deploy", "vault", "-p", PROJECT, "--path", site(folder.resolve("vault"), "<h1>vault</h1>"));
        ok("apps", "deploy", "visitor", "--path", site(folder.resolve("visitor"), "<h1>visitor</h1>"));
    }

    @AfterAll
    final void deleteBoth() {
        delete("visitor");
        zone.admin().ok("projects", "delete", PROJECT, "--yes");
    }

    @Test
    void projectsAreClosedToEachOtherUntilAPolicyOpensThem() throws IOException {
        assertThat(reaches("http://vault." + PROJECT + ":8080")).isFalse();
        await().untilAsserted(() -> assertThat(zone.kubectl(
                                "get",
                                "events",
                                "-n",
                                PROJECT,
                                "--field-selector=reason=ConnectionRefused",
                                "-o",
                                "jsonpath={.items[*].message}")
                        .succeeded())
                .contains("no network policy lets visitor of project default reach its TCP port 8080"));
        assertThat(zone.kubectl(
                                "get",
                                "project",
                                PROJECT,
                                "-o",
                                "jsonpath={.status.conditions[?(@.type=='Isolated')].status}")
                        .succeeded())
                .isEqualTo("True");
        Path policy = Files.writeString(files.resolve("policy.json"), OPEN);
        zone.kubectl("apply", "-f", policy.toString()).succeeded();
        await().untilAsserted(() ->
                assertThat(reaches("http://vault." + PROJECT + ":8080")).isTrue());
        zone.kubectl("delete", "-f", policy.toString()).succeeded();
        await().untilAsserted(() ->
                assertThat(reaches("http://vault." + PROJECT + ":8080")).isFalse());
    }

    /** Neither the agents of the nodes, nor the zone's registry and API. */
    @Test
    void ofTheZonesOwnProgramsPodsReachNothingButNames() {
        String nodes = zone.admin()
                .kubectl("get", "nodes", "-o", "jsonpath={.items[*].status.addresses[0].address}")
                .succeeded();
        String registry = image().replaceFirst("/.*", "");
        String api = zone.kubectl("config", "view", "-o", "jsonpath={.clusters[0].cluster.server}")
                .succeeded();
        List<String> closed =
                new ArrayList<>(List.of(registry, registry.replaceFirst(":.*", api.replaceFirst(".*:", ":"))));
        for (String node : nodes.split(" ", -1)) {
            closed.add(node + ":10250");
        }
        assertThat(closed).noneMatch(address -> reaches("http://" + address));
        assertThat(reaches("http://visitor:8080")).isTrue();
    }

    @Test
    void anApplicationSaysWhoMayConnect(@TempDir Path folder) {
        ok("apps", "deploy", "safe", "--path", site(folder.resolve("safe"), "<h1>safe</h1>"));
        assertThat(reaches("http://safe:8080")).isTrue();
        access("[]");
        await().untilAsserted(() -> assertThat(reaches("http://safe:8080")).isFalse());
        await().untilAsserted(() -> assertThat(ok("apps", "connections", "safe", "-o", "json"))
                .contains("no network policy lets visitor of project default reach its TCP port 8080; see safe-"));
        access("[\"visitor\"]");
        await().untilAsserted(() -> assertThat(reaches("http://safe:8080")).isTrue());
        delete("safe");
    }

    private void access(String from) {
        zone.kubectl(
                        "patch",
                        "application",
                        "safe",
                        "--type=merge",
                        "-p",
                        "{\"spec\":{\"access\":{\"from\":" + from + "}}}")
                .succeeded();
    }

    private boolean reaches(String url) {
        // The image has no timeout command.
        String script = "wget -q -O /dev/null " + url + " & w=$!; (sleep 2; kill $w) 2>/dev/null & wait $w";
        return zone.statemesh("apps", "exec", "visitor", "--", "sh", "-c", script)
                        .exitCode()
                == 0;
    }
}
