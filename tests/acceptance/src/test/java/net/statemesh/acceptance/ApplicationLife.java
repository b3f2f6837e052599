// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of an application by the commands that its owner types. */
abstract class ApplicationLife extends ZoneSubject<Zone> {
    private static final int BIG_BYTES = 20 << 20;

    @TempDir
    Path files;

    ApplicationLife(Zone zone) {
        super(zone);
    }

    @BeforeAll
    final void deployMine(@TempDir Path folder) {
        ok("apps", "deploy", "mine", "--path", site(folder, "<h1>mine</h1>"), "--replicas", "2");
    }

    @AfterAll
    final void deleteMine() {
        delete("mine");
    }

    @Test
    void applicationIsDeployedReachedAtOnceScaledAndDeleted() {
        JsonNode result = zone.statemesh(
                        "deploy", "stall", "--path", site(files, "<h1>first</h1>"), "--replicas", "2", "-o", "json")
                .json();
        assertThat(result.path("phase").asText()).isEqualTo("Serving");
        String url = result.path("url").asText();
        assertThat(zone.curl(url, "-f").succeeded()).isEqualTo("<h1>first</h1>");
        ok("apps", "scale", "stall", "4");
        assertThat(awaitReady("stall", 4)).as("every node serves").containsAll(zone.nodes());
        ok("apps", "scale", "stall", "1");
        await().untilAsserted(() -> assertThat(Replicas.names(zone, "stall")).hasSize(1));
        assertThat(zone.curl(url, "-f").succeeded()).isEqualTo("<h1>first</h1>");
        assertThat(ok("delete", "stall", "--yes")).isEmpty();
        untilAnswered(url, "404");
        await().untilAsserted(() -> assertThat(Replicas.names(zone, "stall")).isEmpty());
    }

    @Test
    void stoppedApplicationStartsAgainUnderItsUrl() {
        String url = zone.url("mine");
        ok("stop", "mine");
        untilAnswered(url, "503");
        ok("start", "mine");
        assertThat(zone.curl(url, "-f").succeeded()).isEqualTo("<h1>mine</h1>");
        assertThat(zone.url("mine")).isEqualTo(url);
    }

    @Test
    void replicaThatIsDeletedByHandIsReplacedWhileTheApplicationServes() {
        awaitReady("mine", 2);
        String victim = Replicas.names(zone, "mine").getFirst();
        assertThat(zone.kubectl("delete", "pod", victim, "--wait=true").succeeded())
                .contains("deleted");
        await().untilAsserted(() ->
                assertThat(Replicas.names(zone, "mine")).hasSize(2).doesNotContain(victim));
        awaitReady("mine", 2);
        assertThat(zone.curl(zone.url("mine"), "-f").succeeded()).isEqualTo("<h1>mine</h1>");
    }

    @Test
    void foldersAndBigFilesAreCopiedBothWays() throws IOException {
        byte[] big = new byte[BIG_BYTES];
        new Random(1).nextBytes(big);
        Path tree = Files.createDirectories(files.resolve("tree/below"));
        Files.write(tree.resolve("big"), big);
        Files.writeString(tree.resolve("ünïcode name"), "text");
        String replica = zone.statemesh("apps", "info", "mine", "-o", "json")
                .json()
                .at("/replicaStatuses/0/name")
                .asText();
        ok("copy", files.resolve("tree").toString(), "mine:/tmp", "--replica", replica);
        ok("copy", "mine:/tmp/tree", files.resolve("back").toString(), "--replica", replica);
        assertThat(files.resolve("back/tree/below/big")).hasBinaryContent(big);
        assertThat(files.resolve("back/tree/below/ünïcode name")).hasContent("text");
        Shell.Result missing = zone.statemesh("copy", "mine:/nothing", files.toString());
        assertThat(missing.exitCode()).as(missing.all()).isEqualTo(1);
        assertThat(missing.err()).contains("/nothing").doesNotContain("defect");
    }

    @Test
    void execPassesOutputInputAndExitCodeOn() {
        assertThat(ok("apps", "exec", "mine", "--", "cat", "/srv/www/index.html"))
                .isEqualTo("<h1>mine</h1>");
        assertThat(zone.statemesh("apps", "exec", "mine", "--", "sh", "-c", "echo out; echo err >&2; exit 7"))
                .satisfies(result -> {
                    assertThat(result.exitCode()).as(result.all()).isEqualTo(7);
                    assertThat(result.out()).isEqualTo("out\n");
                    assertThat(result.err()).isEqualTo("err\n");
                });
        ok("apps", "exec", "mine", "-i", "--", "cat");
    }

    @Test
    void logsNameTheirReplica() {
        zone.curl(zone.url("mine") + "/no-such-page", "-o", "/dev/null");
        await().untilAsserted(() -> assertThat(ok("logs", "mine", "--grep", "no-such-page"))
                .containsPattern("(?m)^mine-\\S+ \\| .*no-such-page"));
        assertThat(zone.statemesh("logs", "mine", "--replica", "nobody").exitCode())
                .isEqualTo(1);
    }

    @Test
    void deadApiIsToldAtOnceWithWhatToDo() throws IOException {
        Path dead = Files.createDirectories(files.resolve("dead"));
        Files.writeString(
                dead.resolve("kubeconfig"),
                Files.readString(zone.folder().resolve("kubeconfig"))
                        .replaceFirst("https://[0-9.]+:\\d+", "https://127.0.0.1:9"));
        Shell.Result result = zone.statemesh("apps", "list", "--data", dead.toString());
        assertThat(result.exitCode()).as(result.all()).isEqualTo(2);
        assertThat(result.err())
                .contains("error SM-CLIENT-001: The zone's API at https://127.0.0.1:9 does not respond.")
                .contains("statemesh up");
    }

    @Test
    void readerThatLeavesEndsTheCommandQuietly() {
        Shell.Result result = zone.shell()
                .run("bash", "-c", "set -o pipefail; " + Shell.statemesh() + " apps explain mine -o json | head -1");
        assertThat(result.out()).isEqualTo("{\n");
        assertThat(result.err()).isEmpty();
    }

    /** The router hears of a replica's end a moment later than the command that ended it. */
    private void untilAnswered(String url, String status) {
        await().untilAsserted(() -> {
            Shell.Result answer = zone.curl(url, "-o", "/dev/null", "-w", "%{http_code}");
            assertThat(answer.out()).as(answer.all()).isEqualTo(status);
        });
    }
}
