// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import net.statemesh.machine.FreePorts;

/** A zone of {@code statemesh up}, with a folder, a home and ports of its own. */
public final class EmbeddedZone implements Zone {
    static final String INVITATION = "/etc/statemesh/node.invitation";

    private static final Duration RESTART = Duration.ofSeconds(60);
    private static final Duration LOOK = Duration.ofSeconds(2);

    /** Again while a command holds the zone's lock that the end of the tests has left alone. */
    private static final String PURGE = """
            read -r _
            for attempt in $(seq 60); do
              [ -e "$2" ] || break
              "$1" down --purge --yes --grace 0 --data "$2" && break
              sleep 1
            done
            rm -rf "$3"
            """;

    private final Path home;
    private final Path folder;
    private final Companion purge;
    private final int httpsPort;
    private final int httpPort;
    private Consumer<String> beforeNodeStart = _ -> {};
    private final Set<Long> endedByTest = ConcurrentHashMap.newKeySet();

    private volatile String program = Shell.statemesh();
    private final boolean isBorrowed;

    /** It is present if another class takes the zone over. */
    private final Optional<SharedHome> successor;

    public EmbeddedZone() {
        this(newHome(), Optional.empty(), Optional.empty());
    }

    /** Uses a zone that is already running, and leaves it running when it is closed. */
    public EmbeddedZone(Path running) {
        this(newHome(), Optional.of(running), Optional.empty());
    }

    private EmbeddedZone(Path home, Optional<Path> borrowed, Optional<SharedHome> successor) {
        this.home = home;
        this.successor = successor;
        folder = borrowed.orElse(home.resolve("zone"));
        isBorrowed = borrowed.isPresent();
        List<Integer> ports = exists() ? savedPorts() : FreePorts.several(2);
        httpsPort = ports.getFirst();
        httpPort = ports.getLast();
        String script = successor.isPresent() ? "true" : isBorrowed ? "read -r _; rm -rf \"$3\"" : PURGE;
        purge = Companion.script(Path.of("/dev/null"), script, Shell.statemesh(), folder.toString(), home.toString());
    }

    /** Returns the zone that this class shares with others, if it does. The first class finds that it does not {@link #exists() exist} yet. */
    public static Optional<EmbeddedZone> shared() {
        return SharedHome.ofThisRun().map(shared -> {
            EmbeddedZone zone = new EmbeddedZone(
                    shared.path(), Optional.empty(), Optional.of(shared).filter(SharedHome::isKept));
            zone.endedByTest.addAll(shared.expectedExits());
            return zone;
        });
    }

    /** Returns whether {@code up} has created the zone. */
    public boolean exists() {
        return Files.exists(folder.resolve("zone.json"));
    }

    private List<Integer> savedPorts() {
        JsonNode settings = Shell.json(folder.resolve("zone.json"));
        return List.of(
                settings.path("httpsPort").asInt(), settings.path("httpPort").asInt());
    }

    private static Path newHome() {
        try {
            return Files.createTempDirectory("statemesh-acceptance");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the administrator use the {@code statemesh} executable of another release from now on. */
    public void useProgram(String statemesh) {
        program = statemesh;
    }

    @Override
    public Actor admin() {
        return new Actor(home, folder, program);
    }

    /** Three nodes of two operators, and the example. Without elections: a node that one test takes away would be in jail for the next. */
    static EmbeddedZone start() {
        EmbeddedZone zone = shared().orElseGet(EmbeddedZone::new);
        return zone.exists() ? zone : zone.started("--operators", "alice,bob", "--no-elections");
    }

    /** Adds the options for upstream Kubernetes. Its executables are in the folder {@code statemesh.binaries}, or else are downloaded. */
    public static String[] onKubernetes(String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.add("--engine=kubernetes");
        Optional.ofNullable(System.getProperty("statemesh.binaries"))
                .filter(_ -> all.stream().noneMatch(option -> option.startsWith("--binaries=")))
                .ifPresent(folder -> all.add("--binaries=" + folder));
        return all.toArray(String[]::new);
    }

    static EmbeddedZone startWith(String... options) {
        return new EmbeddedZone().started(options);
    }

    private EmbeddedZone started(String... options) {
        try {
            up(options);
            addOwner();
            return this;
        } catch (AssertionError e) {
            try (EmbeddedZone _ = this) {
                throw e;
            }
        }
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public Path home() {
        return home;
    }

    public int httpsPort() {
        return httpsPort;
    }

    public int httpPort() {
        return httpPort;
    }

    /** {@code up --detach -o json} with this zone's ports; fails unless it ends ready. Billing is off unless asked for. */
    public JsonNode up(String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "up",
                "--detach",
                "-o",
                "json",
                "--https-port",
                Integer.toString(httpsPort),
                "--http-port",
                Integer.toString(httpPort)));
        arguments.addAll(List.of(more));
        if (!arguments.contains("--billing")) {
            arguments.add("--no-billing");
        }
        return admin().statemesh(arguments.toArray(String[]::new)).json();
    }

    @Override
    public Instant killNode(String name) {
        expectExits(component -> component.endsWith("-" + name));
        JsonNode killed =
                admin().statemesh("dev", "node", "kill", name, "-o", "json").json();
        assertThat(killed.path("power").asBoolean()).isFalse();
        return Instant.parse(killed.path("since").asText());
    }

    @Override
    public void startNode(String name) {
        beforeNodeStart.accept(name);
        admin().ok("dev", "node", "start", name);
    }

    /** Sets what {@link #startNode} does first. */
    void beforeNodeStart(Consumer<String> action) {
        beforeNodeStart = action;
    }

    /** Returns where the administrator saves an invitation so that {@link #joinCommand} uses it. */
    public Path invitationOf(String machine) {
        return folder.resolve("nodes/" + machine + INVITATION);
    }

    /** Returns the command with which an enrolled machine joins again after it has left. It must still be joined now. */
    public String joinCommand(String machine) {
        JsonNode settings =
                admin().on(machine, "cat /etc/statemesh/node/settings.json").json();
        String binaries = settings.path("binaries").asText();
        return "statemesh node join " + INVITATION + " --cgroup-root "
                + settings.path("cgroupRoot").asText() + (binaries.isEmpty() ? "" : " --binaries " + binaries);
    }

    public void stopTower(String node) {
        admin().ok("dev", "node", "stop-tower", node);
    }

    @Override
    public Actor chartInstaller() {
        return owner();
    }

    @Override
    public void shareImagesWith(String namespace) {
        kubectl(
                        "create",
                        "rolebinding",
                        "images-for-" + namespace,
                        "--clusterrole=statemesh-image-puller",
                        "--group=system:serviceaccounts:" + namespace)
                .succeeded();
    }

    /** The API server goes with it: they are one process here. */
    @Override
    public void killLeadingMaster() {
        kill("master");
    }

    @Override
    public byte[] tokenSignature(String headerAndClaims) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(Files.readAllBytes(folder.resolve("master/token.key")), "HmacSHA256"));
            return mac.doFinal(headerAndClaims.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean enforcesPolicies() {
        return true;
    }

    /** Sends SIGKILL to a component's process, which it may share with others, and returns when the component runs again. */
    void kill(String component) {
        long pid = pid(component);
        signal(component, "-KILL");
        await().atMost(RESTART).ignoreExceptions().until(() -> pid(component) > 0 && pid(component) != pid);
    }

    /** Until its owner is told that all of it works. Looking costs as much as a hundred requests, so it is not done all the time. */
    void awaitWorking() {
        await().atMost(ZoneSubject.LIMIT).pollInterval(LOOK).untilAsserted(() -> admin().ok("status"));
    }

    void signal(String component, String signal) {
        if (!List.of("-STOP", "-CONT").contains(signal)) {
            expectExits(component::equals);
        }
        shell().run("kill", signal, Long.toString(pid(component))).succeeded();
    }

    /** Ends every process with SIGKILL, the supervisor first, so that it starts none of them again. */
    public void killAll() {
        signal("supervisor", "-KILL");
        expectExits(component -> true);
        recordedPids().forEach(pid -> shell().run("kill", "-KILL", Long.toString(pid)));
    }

    /** Declares that the test is about to end the current processes of these components. Any other exit fails the test. */
    public void expectExits(Predicate<String> components) {
        records().stream()
                .filter(record -> components.test(record.path("name").asText()))
                .forEach(record -> endedByTest.add(record.path("pid").asLong()));
    }

    /** Pids that the zone recorded, the supervisor's included. */
    List<Long> recordedPids() {
        return records().stream()
                .map(record -> record.path("pid").asLong())
                .distinct()
                .toList();
    }

    /** Returns the pid and the command line of each of the zone's processes, from the process table. */
    public Set<String> processes() throws IOException {
        return MachineState.of(folder, names()).processes();
    }

    private List<JsonNode> records() {
        try (Stream<Path> records = Files.list(folder.resolve("run"))) {
            return records.filter(file -> file.toString().endsWith(".json"))
                    .map(Shell::json)
                    .filter(record -> record.path("pid").asLong() > 0)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Pid of one component. */
    long pid(String component) {
        return Shell.json(folder.resolve("run").resolve(component + ".json"))
                .path("pid")
                .asLong();
    }

    /** What the names of its control groups and namespaces begin with. */
    public String names() {
        return "sm-" + Shell.json(folder.resolve("zone.json")).path("network").asInt();
    }

    /** Removes the zone. Fails if anything is left of it, or if a process crashed before or during the shutdown. */
    void purge(String names) throws IOException {
        assertNoCrashUntil(() -> MachineState.assertPurged(this, folder, names));
    }

    /** Leaves the zone to the next class, without this class's projects and applications. */
    private void handOver(SharedHome shared) throws IOException {
        assertNoCrashUntil(() -> {
            admin().kubectl("delete", "projects", "--field-selector=metadata.name!=default", "--wait=false")
                    .succeeded();
            admin().kubectl("delete", "applications", "--field-selector=metadata.name!=" + EXAMPLE, "--wait=false")
                    .succeeded();
            shared.saveExpectedExits(endedByTest);
        });
    }

    private void assertNoCrashUntil(Closeable lastStep) throws IOException {
        List<String> crashes = new ArrayList<>();
        for (JsonNode record : Files.isDirectory(folder.resolve("run")) ? records() : List.<JsonNode>of()) {
            long pid = record.path("pid").asLong();
            if (!endedByTest.contains(pid) && ProcessHandle.of(pid).isEmpty()) {
                crashes.add(record.path("name").asText() + " is not running");
            }
        }
        try (ZoneLogs logs = new ZoneLogs(folder.resolve("logs"))) {
            lastStep.close();
            crashes.addAll(logs.crashes(endedByTest));
        }
        assertThat(crashes).as("crashes of the zone's processes").isEmpty();
    }

    @Override
    public void close() {
        try {
            if (successor.isPresent()) {
                handOver(successor.get());
                return;
            }
            if (!isBorrowed && Files.exists(folder)) {
                purge(names());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            purge.close();
        }
        assertThat(home).doesNotExist();
    }
}
