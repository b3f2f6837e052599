// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check for crashes must itself be able to fail. */
class ZoneLogsTest {
    @TempDir
    Path logs;

    @Test
    void exitThatTheTestDidNotCauseIsACrash() throws IOException {
        Files.writeString(logs.resolve("supervisor.log"), """
                component=master event=started pid=10
                component=master event=ended reason="ended by signal SIGKILL" restart_in_ms=0
                component=master event=started pid=11
                component=master event=ended reason="exit code 1" restart_in_ms=0
                """);

        try (ZoneLogs opened = new ZoneLogs(logs)) {
            assertThat(opened.crashes(Set.of(10L))).singleElement().asString().contains("exit code 1");
        }
    }

    @Test
    void failureInsideASharedProcessIsACrashEvenIfTheTestKillsThatProcessLater() throws IOException {
        Files.writeString(logs.resolve("tower-node-1.log"), """
                component=tower-node-1 event=started process=machine-components-node-1 pid=10
                component=tower-node-1 event=ended reason="stopped"
                component=tower-node-1 event=started process=machine-components-node-1 pid=10
                component=tower-node-1 event=ended reason="failed: java.io.IOException"
                """);

        try (ZoneLogs opened = new ZoneLogs(logs)) {
            assertThat(opened.crashes(Set.of(10L))).singleElement().asString().contains("IOException");
        }
    }

    @Test
    void jvmCrashDuringShutdownIsFoundAfterThePurge() throws IOException {
        Path log = Files.writeString(logs.resolve("validator-1.log"), "event=stopping\n");

        try (ZoneLogs opened = new ZoneLogs(logs)) {
            Files.writeString(
                    log,
                    "#\n# A fatal error has been detected by the Java Runtime Environment:\n#  SIGSEGV\n",
                    StandardOpenOption.APPEND);
            Files.delete(log);

            assertThat(opened.crashes(Set.of())).singleElement().asString().contains("validator-1.log", "SIGSEGV");
        }
    }

    @Test
    void postgresMayRefuseToStartOnlyAfterTheTestHasKilledIt() throws IOException {
        Files.writeString(logs.resolve("supervisor.log"), """
                component=postgres event=adopted pid=10
                component=postgres event=ended reason="unknown"
                component=postgres event=started pid=11
                component=postgres event=ended reason="locked"
                component=postgres event=started pid=12
                component=postgres event=ended reason="backends"
                component=postgres event=started pid=13
                component=postgres event=ended reason="full disk"
                component=postgres event=started pid=14
                component=postgres event=ended reason="locked again"
                """);
        Files.writeString(logs.resolve("postgres.log"), """
                [11] FATAL:  lock file "postmaster.pid" already exists
                [12] FATAL:  pre-existing shared memory block (key 5, ID 6) is still in use
                [13] FATAL:  could not write lock file "postmaster.pid": No space left on device
                [14] FATAL:  lock file "postmaster.pid" already exists
                """);

        try (ZoneLogs opened = new ZoneLogs(logs)) {
            assertThat(opened.crashes(Set.of(10L)))
                    .containsExactly(
                            "supervisor.log: component=postgres event=ended reason=\"full disk\"",
                            "supervisor.log: component=postgres event=ended reason=\"locked again\"");
        }
    }
}
