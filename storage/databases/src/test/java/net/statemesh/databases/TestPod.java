// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.daemon.Daemon;
import net.statemesh.databases.declaration.AgentContract;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Json;
import net.statemesh.machine.SystemProgram;
import org.slf4j.Logger;

/** An agent as an unprivileged user, with its own process IDs and an XFS volume. It needs root. */
final class TestPod implements AutoCloseable {
    static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    static final Declaration.Login FIRST = new Declaration.Login("app_a", "first-password");
    private static final int WRITTEN_SECTORS_FIELD = 6;

    final Path data;
    Path versions = VERSIONS;
    List<Declaration.Login> logins = List.of(FIRST);
    int major;
    String upgradeRequest;
    Declaration.Backups backups;
    Declaration.Restore restore;
    boolean initialized;

    private final Path home;
    private final List<Integer> ports = FreePorts.several(2);
    private final List<String> classPath = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private Process process;
    private int revision;

    TestPod(Path home) throws Exception {
        this.home = home;
        data = Files.createDirectories(home.resolve("data"));
        Files.writeString(home.resolve("token"), "token\n");
        // The user may be unable to read the build's folders.
        for (Class<?> type : List.of(
                Main.class,
                Json.class,
                Daemon.class,
                JsonNode.class,
                JsonProcessingException.class,
                JsonCreator.class,
                Logger.class,
                Class.forName("org.slf4j.jul.JULServiceProvider"))) {
            classPath.add(home + "/lib" + classPath.size());
            run(
                    "cp",
                    "-rL",
                    Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI()),
                    classPath.getLast());
        }
        run("chown", "-R", "nobody", home);
        run("truncate", "--size=640M", home.resolve("disk"));
        run("mkfs.xfs", "-q", home.resolve("disk"));
        mount();
        run("chmod", "777", data);
    }

    private void mount() throws IOException {
        String device = run("losetup", "--find", "--show", home.resolve("disk"));
        try {
            run("mount", "-o", "nouuid", device, data);
        } finally {
            run("losetup", "--detach", device);
        }
    }

    TestPod start() throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "unshare",
                "--pid",
                "--ipc",
                "--fork",
                "--mount-proc",
                "setpriv",
                "--reuid=nobody",
                "--regid=nogroup",
                "--clear-groups"));
        Map<String, String> local = Map.of(
                "/opt/java/bin/java",
                System.getProperty("java.home") + "/bin/java",
                "/opt/statemesh/lib/*",
                String.join(":", classPath));
        AgentContract.COMMAND.forEach(word -> command.add(local.getOrDefault(word, word)));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()));
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        AgentContract.ENGINE_VARIABLE,
                        "postgres",
                        AgentContract.DATA_VARIABLE,
                        data.toString(),
                        AgentContract.TOKEN_FILE_VARIABLE,
                        home + "/token",
                        AgentContract.MEMORY_VARIABLE,
                        Long.toString(AgentContract.MIN_MEMORY_BYTES),
                        "DATABASE_RUN",
                        home + "/run",
                        "DATABASE_POSTGRES_VERSIONS",
                        versions.toString(),
                        "DATABASE_LISTEN",
                        "127.0.0.1:" + ports.getFirst(),
                        "DATABASE_ADMIN_LISTEN",
                        "127.0.0.1:" + ports.getLast(),
                        "PGUSER",
                        "app"));
        process = builder.start();
        until(_ -> true);
        return this;
    }

    TestPod declare() throws Exception {
        Declaration declaration =
                new Declaration("r" + ++revision, logins, major, upgradeRequest, backups, restore, initialized);
        send(AgentContract.DECLARATION_PATH, "PUT", Json.text(declaration));
        return this;
    }

    Status ready() throws IOException {
        return until(status -> status.appliedRevision().equals("r" + revision)
                && status.server().phase() == Status.Phase.READY);
    }

    Status until(Predicate<Status> condition) throws IOException {
        try {
            return await().atMost(Duration.ofMinutes(2))
                    .ignoreException(ConnectException.class)
                    .until(() -> send(AgentContract.STATUS_PATH, "GET", ""), condition);
        } catch (RuntimeException e) {
            throw new AssertionError(log(), e);
        }
    }

    String warning(Status.Problem problem) throws IOException {
        Function<Status, Optional<Status.Warning>> find = status -> status.server().warnings().stream()
                .filter(warning -> warning.problem() == problem)
                .findAny();
        return find.apply(until(status -> find.apply(status).isPresent()))
                .orElseThrow()
                .message();
    }

    Status.Archive archive(Predicate<Status.Archive> condition) throws IOException {
        return until(status -> status.server().archive() != null
                        && condition.test(status.server().archive()))
                .server()
                .archive();
    }

    private Status send(String path, String method, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.getLast() + path))
                .header(AgentContract.TOKEN_HEADER, "token")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.standard().readValue(response.body(), Status.class);
    }

    String sql(String statement) throws IOException {
        return sql(logins.getLast(), statement);
    }

    String sql(Declaration.Login login, String statement) throws IOException {
        return run(
                "psql",
                "-XqAtc",
                statement,
                "postgresql://%s:%s@127.0.0.1:%d/app".formatted(login.name(), login.password(), ports.getFirst()));
    }

    String superuser(String database, String statement) throws IOException {
        return run("psql", "-XqAtc", statement, "-h", home + "/run", "-p", ports.getFirst(), database, "postgres");
    }

    String log() throws IOException {
        return Files.readString(home.resolve("log"));
    }

    void stop() throws InterruptedException {
        process.children().forEach(ProcessHandle::destroy);
        assertThat(process.waitFor(AgentContract.GRACE_SECONDS, TimeUnit.SECONDS))
                .isTrue();
    }

    void killPostmaster() {
        process.children()
                .flatMap(ProcessHandle::children)
                .flatMap(ProcessHandle::children)
                .filter(child -> child.info().command().orElse("").endsWith("/postgres"))
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** Loses everything that was not synced. */
    void cutPower() throws IOException {
        run("xfs_io", "-x", "-c", "shutdown", data);
        kill();
        run("umount", data);
        mount();
    }

    private void kill() {
        if (process != null) {
            process.children().forEach(ProcessHandle::destroyForcibly);
            await().until(() -> !process.isAlive());
        }
    }

    /** Flushes the volume, and returns how much its device has been given to write so far. */
    long writtenBytes() throws IOException {
        run("sync", "-f", data);
        Path statistics = Path.of("/sys/dev/block", run("mountpoint", "--fs-devno", data), "stat");
        return 512 * Long.parseLong(Files.readString(statistics).strip().split(" +", -1)[WRITTEN_SECTORS_FIELD]);
    }

    /** Returns a file that leaves only this much space. */
    Path fill(String name, long freeBytes) throws IOException {
        run("fallocate", "--length", data.toFile().getUsableSpace() - freeBytes, data.resolve(name));
        return data.resolve(name);
    }

    static String run(Object... words) throws IOException {
        try {
            SystemProgram.Result result = SystemProgram.of(
                            Stream.of(words).map(Object::toString).toList())
                    .run();
            if (!result.succeeded()) {
                throw new IOException(words[0] + " failed: " + result.output());
            }
            return result.output().strip();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        kill();
        http.close();
        run("umount", data);
    }
}
