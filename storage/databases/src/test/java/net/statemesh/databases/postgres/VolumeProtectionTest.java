// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.databases.engine.Pod;
import net.statemesh.databases.postgres.plan.Space;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the engine with scripts in place of PostgreSQL, on a volume whose free space the test sets. */
class VolumeProtectionTest {
    private static final long TOTAL_BYTES = 640L << 20;
    private static final Declaration DECLARATION =
            new Declaration("1", List.of(new Declaration.Login("app_a", "first-password")), 0, null, null, null, true);

    @TempDir
    Path folder;

    private Path queue;
    private Path reserve;
    private PostgresEngine engine;
    private volatile long freeBytes = TOTAL_BYTES;

    @BeforeEach
    void start() throws Exception {
        queue = Files.createDirectories(folder.resolve("data/postgres/15/pg_wal/archive_status"));
        reserve = folder.resolve("data/postgres/reserve");
        program("postgres", "printf '%s\\n\\n\\n\\n\\n\\n\\nready\\n' $$ >\"$2/postmaster.pid\"; exec cat");
        program("pg_ctl", "[ $2 = HUP ] || kill $3");
        program("pg_controldata", "printf 'state: shut down\\nend\\n'");
        program("psql", "cat >/dev/null");
        Pod pod = new Pod(
                folder.resolve("data"),
                folder.resolve("run"),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                256 << 20);
        engine = new PostgresEngine(pod, folder.resolve("versions"), _ -> new Space(TOTAL_BYTES, freeBytes));
        engine.reconcile(DECLARATION);
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void spaceIsCheckedWhileTheReserveCannotBeAllocated() throws Exception {
        freeBytes = 1 << 20;
        engine.reconcile(DECLARATION);
        assertThat(settings()).contains("default_transaction_read_only = 'true'");
        Files.createDirectory(reserve);
        Path segment = queueSegments();
        freeBytes = TOTAL_BYTES;

        engine.reconcile(DECLARATION);

        assertThat(segment).doesNotExist();
        assertThat(settings()).contains("default_transaction_read_only = 'false'");
        Files.delete(reserve);
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
            engine.reconcile(DECLARATION);
            return reserve.toFile().length() == Space.RESERVE_BYTES;
        });
    }

    @Test
    void fullVolumeBecomesReadOnlyEvenIfItsWalCannotBeDiscarded() throws Exception {
        Path segment = queueSegments();
        Files.createDirectories(Path.of(segment.toString().replace(".ready", ".done"), "obstacle"));
        freeBytes = 0;

        assertThatThrownBy(() -> engine.reconcile(DECLARATION)).isInstanceOf(IOException.class);

        assertThat(engine.status().warnings())
                .extracting(Status.Warning::problem)
                .contains(Status.Problem.DISK_FULL);
        assertThat(settings()).contains("default_transaction_read_only = 'true'");
    }

    /** Queues more than a quarter of the volume, and returns the status file of one segment. */
    private Path queueSegments() throws IOException {
        Path file = queue;
        for (long number = 0; number * Space.SEGMENT_BYTES <= TOTAL_BYTES / 4; number++) {
            file = Files.createFile(queue.resolve("%024X.ready".formatted(number)));
        }
        return file;
    }

    private String settings() throws IOException {
        return Files.readString(folder.resolve("run/postgresql.conf"));
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.createDirectories(folder.resolve("versions/15/bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
