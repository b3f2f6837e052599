// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.redis;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Declaration.Login;
import net.statemesh.databases.declaration.Status;
import net.statemesh.databases.engine.Capacity;
import net.statemesh.databases.engine.Engine;
import net.statemesh.databases.engine.Messages;
import net.statemesh.databases.engine.Pod;
import net.statemesh.machine.SystemProgram;
import org.jspecify.annotations.Nullable;

/** Runs Redis with an append-only file. A snapshot of the volume is a valid backup, so this archives nothing. */
public final class RedisEngine implements Engine {
    private static final Pattern VERSION = Pattern.compile(" v=([0-9.]+)");
    private static final int POLL_MILLIS = 50;
    private static final int STOP_SECONDS = 20;
    private static final String DISK_FULL =
            "The volume is almost full. A write that does not fit fails and restarts the server. Increase the database's size.";

    private final Pod pod;
    private final Path program;
    private final Function<Path, Capacity> measure;
    private final String agentPassword = UUID.randomUUID().toString();
    private List<Login> logins = List.of();
    private volatile @Nullable Process server;
    private volatile String version = "";
    private volatile boolean isLoaded;

    public RedisEngine(Pod pod) {
        this(pod, Path.of("/usr/bin/redis-server"), Capacity::of);
    }

    RedisEngine(Pod pod, Path program, Function<Path, Capacity> measure) {
        this.pod = pod;
        this.program = program;
        this.measure = measure;
    }

    @Override
    public void reconcile(Declaration declaration) throws IOException, InterruptedException {
        Process process = server;
        if (process == null || !process.isAlive()) {
            if (declaration.initialized() && !hasData()) {
                throw new IOException(
                        "The volume has no Redis data, although the database has run before. Restore a backup as a new database.");
            }
            process = start(declaration.logins());
        }
        // The time to load grows with the data, so it has no limit.
        while (!isLoaded) {
            if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IOException(
                        "Redis exited with code " + process.exitValue() + " while it started. See the database's log.");
            }
            isLoaded = responds();
        }
        if (!logins.equals(declaration.logins())) {
            changeLogins(declaration.logins());
        }
    }

    /** Redis 7 replaced the single file with a folder. */
    private boolean hasData() {
        return Files.exists(pod.data().resolve("appendonlydir/appendonly.aof.manifest"))
                || Files.exists(pod.data().resolve("appendonly.aof"));
    }

    private Process start(List<Login> declared) throws IOException, InterruptedException {
        isLoaded = false;
        Matcher found = VERSION.matcher(
                SystemProgram.of(List.of(program.toString(), "--version")).run().output());
        if (!found.find()) {
            throw new IOException(program + " did not print its version.");
        }
        version = found.group(1);
        removeInterruptedRewrites();
        Path file = Files.writeString(
                pod.run().resolve("redis.conf"), new RedisSettings(version).file(pod, agentPassword, declared));
        remember(declared);
        Process process = new ProcessBuilder(program.toString(), file.toString())
                .redirectErrorStream(true)
                .start();
        server = process;
        Thread.ofPlatform()
                .name("redis-log")
                .daemon()
                .start(() -> process.inputReader().lines().forEach(System.out::println));
        return process;
    }

    private void removeInterruptedRewrites() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(pod.data(), "temp-rewriteaof-*.aof")) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
    }

    private boolean responds() {
        try (RedisConnection connection = new RedisConnection(pod.address())) {
            logIn(connection);
            connection.require("DBSIZE");
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private void changeLogins(List<Login> declared) throws IOException {
        try (RedisConnection connection = new RedisConnection(pod.address())) {
            logIn(connection);
            for (String command : new RedisSettings(version).change(logins, declared)) {
                connection.require(command);
            }
        }
        remember(declared);
    }

    /** {@code databases connect} reads the file. */
    private void remember(List<Login> declared) throws IOException {
        Files.writeString(pod.run().resolve("password"), declared.getFirst().password());
        logins = declared;
    }

    private void logIn(RedisConnection connection) throws IOException {
        connection.require("AUTH " + RedisSettings.AGENT + " " + agentPassword);
    }

    @Override
    public Status.Server status() {
        Process process = server;
        boolean isReady = process != null && process.isAlive() && isLoaded;
        Capacity volume = measure.apply(pod.data());
        List<Status.Warning> warnings = volume.freeBytes() < volume.marginBytes()
                ? List.of(Messages.warning(Status.Problem.DISK_FULL, DISK_FULL))
                : List.of();
        return new Status.Server(
                isReady ? Status.Phase.READY : Status.Phase.STARTING, version, List.of(), warnings, null, null);
    }

    @Override
    public void close() {
        Process process = server;
        if (process != null) {
            process.toHandle().destroy();
            process.onExit()
                    .completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS)
                    .join()
                    .toHandle()
                    .destroyForcibly();
        }
    }
}
