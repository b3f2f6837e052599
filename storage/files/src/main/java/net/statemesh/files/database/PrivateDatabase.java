// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.LockFile;
import net.statemesh.machine.Parts;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.PostgresServer;

/** The PostgreSQL server of one metadata service, as a child process. */
public final class PrivateDatabase {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(25);
    private static final int LOG_LINES = 10;

    /**
     * Every query reads a range of the primary key. Without statistics, the planner would sort a whole directory for
     * each page. It would also plan each statement again at every execution, although the plan is always the same.
     */
    private static final List<String> SETTINGS = List.of(
            "--enable_seqscan=off",
            "--enable_bitmapscan=off",
            "--enable_sort=off",
            "--plan_cache_mode=force_generic_plan",
            "--max_wal_size=256MB");

    private PrivateDatabase() {}

    /** Starts the server and waits until it accepts connections. Closing {@code parts} stops it. */
    public static Database start(Path home, Parts parts, Runnable onExit) throws IOException, InterruptedException {
        Files.createDirectories(home);
        parts.keep(LockFile.take(
                home.resolve("lock"),
                () -> new StateMeshException(
                        FilesErrors.SERVICE, "Another metadata service is using " + home + ".", "run only one")));
        PostgresServer server = new PostgresServer(home, FreePorts.one(), "files");
        server.initialize();
        // A kubelet makes a volume group-writable for fsGroup, and PostgreSQL refuses such a folder.
        Files.setPosixFilePermissions(server.data(), AtomicFile.PROGRAM);
        Path pidFile = server.data().resolve("postmaster.pid");
        stopPredecessor(pidFile);
        Path log = home.resolve("postgres.log");
        ProcessBuilder command = new ProcessBuilder(
                Stream.concat(server.command().stream(), SETTINGS.stream()).toList());
        command.environment().keySet().retainAll(Set.of("PATH"));
        Process process =
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        parts.keep(() -> stop(process.toHandle()));
        Instant deadline = Instant.now().plus(START_TIMEOUT);
        while (!lines(pidFile).stream().map(String::strip).toList().contains("ready")) {
            if (!process.isAlive() || Instant.now().isAfter(deadline)) {
                List<String> output = lines(log);
                throw new StateMeshException(
                        FilesErrors.SERVICE,
                        "PostgreSQL did not start in " + home + ".",
                        output.subList(Math.max(0, output.size() - LOG_LINES), output.size()),
                        List.of("check the free space of the volume"));
            }
            Thread.sleep(POLL);
        }
        var _ = process.onExit().thenRun(onExit);
        return parts.keep(new Database(server.url()));
    }

    /**
     * Stops the server that a killed service left running. In a new container, the recorded PID belongs to an unrelated
     * process instead.
     */
    private static void stopPredecessor(Path pidFile) throws IOException, InterruptedException {
        List<String> lines = lines(pidFile);
        if (lines.size() > 3 && lines.getFirst().matches("\\d{1,9}")) {
            Optional<ProcessHandle> running = ProcessHandle.of(Long.parseLong(lines.getFirst()))
                    .filter(process ->
                            process.info().commandLine().orElse("").contains("--port=" + lines.get(3) + " "));
            if (running.isPresent()) {
                stop(running.get());
            }
        }
        Files.deleteIfExists(pidFile);
    }

    private static void stop(ProcessHandle server) throws InterruptedException {
        server.destroy();
        Instant deadline = Instant.now().plus(STOP_TIMEOUT);
        // A zombie process counts as alive, but has no command line.
        while (server.info().commandLine().isPresent() && Instant.now().isBefore(deadline)) {
            Thread.sleep(POLL);
        }
        server.descendants().forEach(ProcessHandle::destroyForcibly);
        server.destroyForcibly();
    }

    private static List<String> lines(Path file) throws IOException {
        try {
            return Files.readAllLines(file, ISO_8859_1);
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }
}
