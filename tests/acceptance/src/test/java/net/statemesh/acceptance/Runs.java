// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One-off commands, release commands and schedules in real containers, and a deploy from a build server. */
abstract class Runs extends ZoneSubject<Zone> {
    Runs(Zone zone) {
        super(zone);
    }

    /** Nothing but the command's own words on standard output: kubernetes/kubernetes#28695. */
    @Test
    void runHasTheOutputAndTheExitCodeOfItsCommand() {
        Shell.Result ran =
                zone.statemesh("run", image(), "-e", "WHO=w$$rld", "--", "sh", "-c", "echo \"$WHO\"; seq 3000; exit 7");
        assertThat(ran.exitCode()).as(ran.err()).isEqualTo(7);
        assertThat(ran.out().lines()).hasSize(3001).startsWith("w$$rld", "1").endsWith("3000");
    }

    /** Not only an exit code: kubernetes/kubernetes#48578. */
    @Test
    void programThatIsNotThereIsNamed() {
        Shell.Result ran = zone.statemesh("run", image(), "--", "no-such-program");
        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).contains("no-such-program", "cannot be started");
    }

    @Test
    void runThatTakesTooLongIsEnded() {
        Shell.Result ran = zone.statemesh(
                "run", image(), "--timeout", "20s", "--", "sh", "-c", "trap 'exit 1' TERM; sleep 600 & wait");
        assertThat(ran.exitCode()).as(ran.err()).isEqualTo(3);
    }

    @Test
    void runOfAnApplicationGetsNoneOfItsRequestsAndKeepsItsOutputWhenCancelled() {
        ok("deploy", "tasks", "--image", image(), "--port", "8080", "-e", "PLACE=here");
        String run = ok(
                        "run",
                        "--app",
                        "tasks",
                        "--no-wait",
                        "--",
                        "sh",
                        "-c",
                        "trap 'exit 1' TERM; echo $PLACE; sleep 600 & wait")
                .strip();
        await().until(() -> zone.kubectl("logs", run).out().contains("here"));
        assertThat(ok(
                        "run",
                        "--app",
                        "tasks",
                        "--",
                        "sh",
                        "-c",
                        "for i in $(seq 20); do wget -qO- http://tasks:8080 || exit 1; done"))
                .contains("Hello from StateMesh");
        ok("runs", "cancel", run);
        Shell.Result read = zone.statemesh("runs", "logs", run);
        assertThat(read.out()).isEqualTo("here\n");
        assertThat(read.err()).contains("it was cancelled");
        delete("tasks");
    }

    @Test
    void failedMigrationKeepsTheOldReleaseAndItsSchedule() {
        String migration = "echo migrating $VERSION; [ $VERSION = 1 ]";
        ok(
                "deploy",
                "migrated",
                "--image",
                image(),
                "--port",
                "8080",
                "-e",
                "VERSION=1",
                "--release-command",
                migration,
                "--schedule",
                "tick: * * * * * echo tick $VERSION");
        Shell.Result second = zone.statemesh("deploy", "migrated", "-e", "VERSION=2");
        assertThat(second.exitCode()).isEqualTo(2);
        assertThat(second.err()).contains("its release command failed", "| migrating 2");
        assertServes(zone.url("migrated"));
        List<String> ticks = await().until(this::ticks, names -> !names.isEmpty());
        assertThat(ok("runs", "logs", ticks.getFirst())).isEqualTo("tick 1\n");
        delete("migrated");
    }

    private List<String> ticks() {
        return zone.statemesh("runs", "list", "--app", "migrated", "-o", "json")
                .json()
                .valueStream()
                .filter(run -> run.path("cause").asText().equals("schedule/tick"))
                .map(run -> run.path("name"))
                .map(JsonNode::asText)
                .toList();
    }

    @Test
    void actionDeploysWithATokenOnAMachineThatKnowsNoZone(@TempDir Path runner) throws IOException {
        Path statemesh = Path.of(Shell.statemesh());
        Files.createSymbolicLink(runner.resolve("statemesh"), statemesh);
        Shell step = new Shell()
                .with("HOME", runner.toString())
                .with("PATH", runner + ":" + System.getenv("PATH"))
                .with("GITHUB_OUTPUT", runner.resolve("output").toString())
                .with("STATEMESH_TOKEN", ok("tokens", "create", "action", "--app", "built"))
                .with("IMAGE", image())
                .with("FLAGS", "--port=8080\r\n--env=WORDS=two of them\n");
        String action = statemesh.resolveSibling("clients/github-action/deploy").toString();
        step.with("APPLICATION", "built").run(action).succeeded();
        assertThat(runner.resolve("output")).hasContent("url=" + zone.url("built"));
        assertThat(step.with("APPLICATION", Zone.EXAMPLE).run(action).exitCode())
                .isEqualTo(4);
        ok("tokens", "revoke", "action");
        delete("built");
    }
}
