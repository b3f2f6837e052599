// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.files.config.ConfigFiles;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.MountConfig;
import net.statemesh.files.config.ServiceConfig;
import net.statemesh.files.model.FsckReport;
import net.statemesh.files.store.Keys;
import net.statemesh.files.store.Label;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.files.store.S3Store;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;

/** A file system with all of its real processes: an S3 server, the metadata service with PostgreSQL, and mounts. It needs root. */
final class TestFileSystem implements AutoCloseable {
    static final String PASSPHRASE = "correct horse";

    /** The processes start often and run briefly. They have the heap that they have in a zone. */
    static final List<String> JAVA = Stream.concat(
                    Stream.of(Mount.javaCommand().getFirst(), "-XX:TieredStopAtLevel=1"),
                    Mount.javaCommand().stream().skip(1).map(word -> word.startsWith("-Xmx") ? "-Xmx256m" : word))
            .toList();

    private static final int CHEAP_ITERATIONS = 1000;

    interface Store {
        /** Returns the port. */
        int start(Path folder, Parts parts) throws Exception;
    }

    record Mounted(Mount control, Path path, Path cache, Path state) {
        String sh(String script) throws IOException, InterruptedException {
            return Shell.run(path, script);
        }

        void killDaemon() throws IOException {
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(20))
                    .until(control::daemon, Optional::isPresent)
                    .orElseThrow()
                    .destroyForcibly();
        }
    }

    final Parts parts = new Parts();
    final Path folder;
    final int port = FreePorts.one();
    final Relay bucketRelay;
    final FileSystemAccess access;
    final ObjectStore store;
    final FileSystemAdmin admin;
    private Path home;
    private Process service;
    private int mounts;

    TestFileSystem(TestStore kind, Path folder) throws Exception {
        this(kind::start, folder, "home");
    }

    TestFileSystem(Store kind, Path folder, String homeName) throws Exception {
        this.folder = folder;
        try {
            int storePort = kind.start(folder.resolve("store"), parts);
            bucketRelay = parts.keep(new Relay(storePort));
            access = access(bucketRelay.port(), "fs");
            store = parts.keep(new S3Store(access(storePort, "fs")));
            Keys keys = Keys.generate();
            Label.create(keys, PASSPHRASE, CHEAP_ITERATIONS).write(store);
            admin = new FileSystemAdmin(keys, "127.0.0.1:" + port);
            parts.keep(this::killServiceAndDatabase);
            startService(homeName, false);
            awaitService();
        } catch (Exception | AssertionError e) {
            parts.close();
            throw e;
        }
    }

    static FileSystemAccess access(int storePort, String subfolder) {
        return new FileSystemAccess(
                "http://127.0.0.1:" + storePort + "/" + TestStore.BUCKET + "/" + subfolder,
                TestStore.KEYS,
                PASSPHRASE,
                true);
    }

    Process startService(String homeName, boolean rebuild) throws IOException {
        home = folder.resolve(homeName);
        ConfigFiles.write(folder.resolve("service.json"), new ServiceConfig(home, "127.0.0.1:" + port, null, rebuild));
        ConfigFiles.write(folder.resolve("access.json"), access);
        service = new ProcessBuilder(Stream.concat(JAVA.stream(), Stream.of("serve", "service.json", "access.json"))
                        .toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("service.log").toFile()))
                .start();
        return service;
    }

    void awaitService() throws IOException {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptions()
                .until(() -> !service.isAlive() || admin.status() != null);
        assertThat(service.isAlive()).as(serviceLog()).isTrue();
    }

    String serviceLog() throws IOException {
        return Files.readString(folder.resolve("service.log"));
    }

    /** Leaves PostgreSQL running, as a crash of the service alone does. */
    void killService() throws InterruptedException {
        service.destroyForcibly().waitFor();
    }

    void killServiceAndDatabase() throws IOException, InterruptedException {
        List<ProcessHandle> database = new ArrayList<>(service.descendants().toList());
        Path pidFile = home.resolve("server/data/postmaster.pid");
        if (database.isEmpty() && Files.exists(pidFile)) {
            ProcessHandle.of(Long.parseLong(Files.readAllLines(pidFile).getFirst()))
                    .filter(process -> process.info().command().orElse("").endsWith("/postgres"))
                    .ifPresent(server -> Stream.concat(Stream.of(server), server.descendants())
                            .forEach(database::add));
        }
        service.destroyForcibly();
        database.forEach(ProcessHandle::destroyForcibly);
        service.waitFor();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> database.stream()
                        .allMatch(process -> process.info().command().isEmpty()));
    }

    Mounted mount() throws Exception {
        return mount("127.0.0.1:" + port, access, 0);
    }

    Mounted mount(String serviceAddress, FileSystemAccess withAccess, int timeoutSeconds) throws Exception {
        Mounted mounted = prepare();
        mounted.control().start(config(mounted, serviceAddress, timeoutSeconds), withAccess, JAVA);
        return mounted;
    }

    void mountAgain(Mounted mounted) throws Exception {
        mounted.control().start(config(mounted, "127.0.0.1:" + port, 0), access, JAVA);
    }

    private static MountConfig config(Mounted mounted, String serviceAddress, int timeoutSeconds) {
        return new MountConfig(
                mounted.path(),
                serviceAddress,
                mounted.path().getFileName().toString(),
                mounted.cache(),
                32 << 20,
                false,
                timeoutSeconds);
    }

    private Mounted prepare() {
        String name = "node-" + ++mounts;
        Path state = folder.resolve(name + "-state");
        Mounted mounted = new Mounted(new Mount(state), folder.resolve(name), folder.resolve(name + "-cache"), state);
        parts.keep(mounted.control()::abort);
        return mounted;
    }

    void assertClean() {
        FsckReport report = admin.fsck("/", true, false);
        assertThat(report.problems()).isEmpty();
    }

    /** Prints the logs, which a failed test needs. */
    @Override
    public void close() throws IOException {
        parts.close();
        try (Stream<Path> logs =
                Files.find(folder, 2, (file, _) -> file.endsWith("daemon.log") || file.endsWith("service.log"))) {
            for (Path log : logs.toList()) {
                List<String> lines = Files.readAllLines(log);
                lines.subList(Math.max(0, lines.size() - 25), lines.size())
                        .forEach(line -> System.out.println(folder.relativize(log) + ": " + line));
            }
        }
    }
}
