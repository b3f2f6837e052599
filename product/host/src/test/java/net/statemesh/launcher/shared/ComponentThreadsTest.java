// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.ProcessIdentity;
import net.statemesh.launcher.process.ProcessTable;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComponentThreadsTest {
    private static final String PROCESS = "shared";

    @TempDir
    Path root;

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    /** The words of the roles that are running now. */
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    private final List<String> starts = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Map<String, CompletableFuture<Void>> failures = new ConcurrentHashMap<>();
    private final Parts parts = new Parts();
    private ZoneFolder folder;
    private ComponentThreads threads;

    @BeforeEach
    void makeFolders() throws IOException {
        folder = new ZoneFolder(root);
        Files.createDirectories(folder.run());
        Files.createDirectories(folder.logs());
    }

    @AfterEach
    void close() {
        released.complete(null);
        parts.close();
    }

    @Test
    void failedComponentRestartsAloneAndKeepsTheReason() throws IOException {
        start(component("mesh", "1"), component("tower", "1"));
        awaitRunning("mesh 1", "tower 1");

        failures.get("tower 1").completeExceptionally(new IOException("the disk is full"));
        reconcileUntil(() -> Collections.frequency(starts, "tower 1") == 2);

        assertThat(starts).containsOnlyOnce("mesh 1");
        assertThat(record("tower").restarts()).isEqualTo(1);
        assertThat(record("tower").exit().orElseThrow().reason()).contains("the disk is full");
        assertThat(record("mesh").restarts()).isZero();
        assertThat(record("tower").pid())
                .isEqualTo(record("mesh").pid())
                .isEqualTo(ProcessHandle.current().pid());
    }

    @Test
    void componentsAreAddedChangedAndRemovedWhileTheOthersContinue() throws IOException {
        start(
                component("mesh", "1"),
                component("tower", "1"),
                component("old", "1"),
                component("foreign", "1").sharing("other"));
        awaitRunning("mesh 1", "tower 1", "old 1");

        configure("1", component("mesh", "1"), component("tower", "2"), component("network", "1"));
        awaitRunning("mesh 1", "tower 2", "network 1");

        reconcileUntil(() -> !record("old").isAlive());
        assertThat(starts).doesNotHaveDuplicates();
        assertThat(record("tower"))
                .extracting(ComponentRecord::version, ComponentRecord::restarts)
                .containsExactly("2", 0);
    }

    @Test
    void markerStopsAComponentUnlessItIsFromAnEarlierBoot() throws IOException {
        start(component("mesh", "1"), component("tower", "1"));
        awaitRunning("mesh 1", "tower 1");

        StopMarker.setUntilBoot(folder, "tower");
        awaitRunning("mesh 1");
        PrivateFile.write(folder.powerOff("tower"), UUID.randomUUID() + "\n");
        awaitRunning("mesh 1", "tower 1");
        PrivateFile.write(folder.powerOff("tower"), "");
        awaitRunning("mesh 1");
    }

    @Test
    void damagedConfigurationStopsNothing() throws IOException {
        start(component("mesh", "1"));
        awaitRunning("mesh 1");

        PrivateFile.write(folder.supervisorConfig(), "{ half");
        assertThat(threads.reconcile()).isTrue();
        configure("1", component("mesh", "1"), component("tower", "1"));

        awaitRunning("mesh 1", "tower 1");
        assertThat(starts).doesNotHaveDuplicates();
    }

    @Test
    void processOfAnEarlierVersionExitsInsteadOfRunningNewDefinitions() throws IOException {
        start(component("mesh", "1"));
        awaitRunning("mesh 1");

        configure("2", component("mesh", "2"));

        assertThat(threads.reconcile()).isFalse();
        threads.close();
        assertThat(running).isEmpty();
        assertThat(record("mesh").version()).isEqualTo("1");
    }

    @Test
    void componentThatIsStillStartingIsInterrupted() throws IOException {
        start(component("starting", "1"));
        reconcileUntil(() -> starts.contains("starting 1"));
        configure("1");
        assertThat(threads.reconcile()).isTrue();

        now.set(Instant.EPOCH.plus(ComponentThread.INTERRUPT_AFTER));

        reconcileUntil(() -> !record("starting").isAlive());
    }

    @Test
    void componentThatDoesNotStopEndsTheProcessInsteadOfRunningTwice() throws IOException {
        start(component("stuck", "1"));
        reconcileUntil(() -> starts.contains("stuck 1"));
        configure("1", component("stuck", "2"));
        assertThat(threads.reconcile()).isTrue();

        now.set(Instant.EPOCH.plus(ComponentThread.GIVE_UP_AFTER));

        assertThat(threads.reconcile()).isFalse();
        assertThat(starts).containsExactly("stuck 1");
    }

    @Test
    void socketThatAnEarlierRunHasLeftOpenEndsTheProcess() throws IOException {
        start(component("leaking", "1"));

        await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> !threads.reconcile());

        assertThat(folder.log("leaking")).content().contains("cannot be restarted inside its process");
    }

    @Test
    void portOfAnotherProgramDoesNotEndTheProcess() throws IOException {
        start(component("blocked", "1"));

        reconcileUntil(() -> starts.size() == 5);
    }

    @Test
    void anotherEnvironmentDoesNotEndTheProcess() throws IOException {
        start();

        JsonFile.write(
                folder.supervisorConfig(),
                new SupervisorConfig(
                        root.toString(),
                        List.of(new ComponentSpec(
                                PROCESS, List.of("java"), Map.of("PATH", "/opt"), List.of(), List.of(), "1"))));

        assertThat(threads.reconcile()).isTrue();
    }

    @Test
    void lineFromAThreadOfALibraryIsAssignedByItsLogger() throws InterruptedException {
        Thread.startVirtualThread(() -> ComponentLog.assign(folder, "network", List.of("example.network.")))
                .join();
        LogRecord entry = new LogRecord(Level.INFO, "a route has changed");
        entry.setLoggerName("example.network.Routes");

        new ComponentLog().publish(entry);

        assertThat(folder.log("network")).content().contains("a route has changed");
    }

    @Test
    void ownProcessOfAnEarlierReleaseIsTerminatedFirst() throws IOException {
        Process earlier = new ProcessBuilder("sleep", "1000").start();
        parts.keep(earlier::destroyForcibly);
        long ticks = ProcessTable.identify(earlier.pid()).orElseThrow().startTicks();
        // Release 5662684c wrote records in this form.
        PrivateFile.write(folder.componentRecord("mesh"), """
                {"name": "mesh", "pid": %d, "startTicks": %d, "since": "2026-01-01T00:00:00Z", "command": ["sleep"], "restarts": 0, "version": "0", "lastExit": null}
                """.formatted(earlier.pid(), ticks));

        start(component("mesh", "1"));
        awaitRunning("mesh 1");

        assertThat(ProcessTable.isAlive(new ProcessIdentity(earlier.pid(), ticks)))
                .isFalse();
    }

    @Test
    void restartOfTheProcessCountsForItsComponents() throws IOException {
        start(component("mesh", "1"));
        awaitRunning("mesh 1");

        JsonFile.write(
                folder.componentRecord(PROCESS),
                new ComponentRecord(
                        PROCESS,
                        0,
                        0,
                        now.get().toString(),
                        List.of(),
                        2,
                        "1",
                        new ComponentRecord.Exit(now.get().toString(), "SIGKILL")));

        assertThat(record("mesh").restarts()).isEqualTo(2);
        assertThat(record("mesh").exit().orElseThrow().reason()).isEqualTo("SIGKILL");
    }

    @Test
    void linesOfAComponentAndOfItsThreadsGoToItsOwnLog() throws IOException {
        start(component("mesh", "1"), component("tower", "1"));
        awaitRunning("mesh 1", "tower 1");

        assertThat(folder.log("mesh"))
                .content()
                .contains("event=started", "hello from mesh 1")
                .doesNotContain("tower");
        assertThat(folder.log("tower")).content().contains("hello from tower 1").doesNotContain("mesh 1");
    }

    private void runRole(List<String> words) throws InterruptedException, IOException {
        String role = String.join(" ", words);
        CompletableFuture<Void> failure = new CompletableFuture<>();
        failures.put(role, failure);
        starts.add(role);
        switch (words.getFirst()) {
            case "starting" -> new CountDownLatch(1).await();
            case "blocked" -> throw new BindException("Address already in use");
            case "stuck" -> released.join();
            case "leaking" ->
                throw starts.size() == 1
                        ? new IOException("it has bound its port")
                        : new BindException("Address already in use");
            default -> {
                Thread.startVirtualThread(
                                () -> new ComponentLog().publish(new LogRecord(Level.INFO, "hello from " + role)))
                        .join();
                try (RoleLife life = new RoleLife()) {
                    running.add(role);
                    life.untilSignalledOrFailed(failure);
                } finally {
                    running.remove(role);
                }
            }
        }
    }

    private void start(ComponentSpec... components) throws IOException {
        configure("1", components);
        InstantSource time = now::get;
        threads = parts.keep(
                new ComponentThreads(folder.supervisorConfig(), PROCESS, this::runRole, time.withZone(ZoneOffset.UTC)));
    }

    private void configure(String version, ComponentSpec... components) throws IOException {
        ComponentSpec process = new ComponentSpec(PROCESS, List.of("java"), Map.of(), List.of(), List.of(), version);
        JsonFile.write(
                folder.supervisorConfig(),
                new SupervisorConfig(
                        root.toString(),
                        Stream.concat(Stream.of(process), Stream.of(components)).toList()));
    }

    private static ComponentSpec component(String name, String version) {
        return new ComponentSpec(name, List.of(name, version), Map.of(), List.of(), List.of(), version)
                .sharing(PROCESS);
    }

    private void awaitRunning(String... roles) {
        reconcileUntil(() -> running.equals(Set.of(roles)));
    }

    private void reconcileUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
            assertThat(threads.reconcile()).isTrue();
            return condition.call();
        });
    }

    private ComponentRecord record(String name) throws IOException {
        return ComponentRecord.read(folder, name).orElseThrow();
    }
}
