// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.EmbeddedZone;
import net.statemesh.acceptance.InternetBucket;
import net.statemesh.acceptance.Shell;
import org.jspecify.annotations.Nullable;

/**
 * The zone that journeys share, as its administrator sees it. It has three nodes, elections and billing. On the embedded engine it is the
 * first of two zones in a region with a bridge.
 */
final class Setup implements AutoCloseable {
    static final String CONTROL_MACHINE = "control-1";

    /** One command starts the zone for the first time and again after {@code down}. */
    private static final List<String> OPTIONS = List.of("--bare", "--billing");

    /** A new zone gets these settings, and keeps them. Only a control machine raises alerts. */
    private static final Map<Engine, List<String>> SHORT_WAITS = Map.of(
            Engine.EMBEDDED, List.of("--billing-period=15s"),
            Engine.KUBERNETES, List.of("--billing-period=15s", "--alert-delay=10s"));

    private static final int LOG_LINES = 25;

    private final EmbeddedZone zone;
    private final Engine engine;
    private final String suffix;
    private final Set<String> poweredOff = ConcurrentHashMap.newKeySet();

    private @Nullable InternetBucket outsideBucket;

    private Setup(EmbeddedZone zone, Engine engine, String suffix) {
        this.zone = zone;
        this.engine = engine;
        this.suffix = suffix;
    }

    /** Prepares a zone, which {@link #up} starts and {@link #close} removes. */
    static Setup create(Engine engine) {
        return new Setup(new EmbeddedZone(), engine, "");
    }

    /** Uses a zone that keeps running afterwards. Project names get a suffix, because earlier runs have left theirs. */
    static Setup borrow(Path folder) {
        return new Setup(new EmbeddedZone(folder), Engine.of(folder), uniqueSuffix());
    }

    private static String uniqueSuffix() {
        return "-" + UUID.randomUUID().toString().substring(0, 4);
    }

    /** Returns the zone that the system property {@code statemesh.zone} names, or that {@code ./build verify} shares between classes. */
    static Optional<Setup> provided() {
        return Optional.ofNullable(System.getProperty("statemesh.zone"))
                .map(running -> borrow(Path.of(running)))
                .or(() -> EmbeddedZone.shared().map(zone -> new Setup(zone, Engine.KUBERNETES, uniqueSuffix())));
    }

    /** Starts a zone on Kubernetes with these options, unless one is {@linkplain #provided() provided}. */
    static Setup startOrBorrow(String... options) {
        Optional<Setup> provided = provided();
        Setup setup = provided.orElseGet(() -> create(Engine.KUBERNETES));
        try {
            if (!setup.zone.exists()) {
                setup.up(provided.isPresent() ? new String[0] : options);
            }
            setup.awaitAllElected();
            return setup;
        } catch (RuntimeException | AssertionError e) {
            try (setup) {
                throw e;
            }
        }
    }

    void up(String... options) {
        String[] all = Journey.words(OPTIONS, Journey.words(shortWaits(), options));
        zone.up(engine == Engine.KUBERNETES ? EmbeddedZone.onKubernetes(all) : all);
    }

    /** The last release does not have these options. */
    private List<String> shortWaits() {
        boolean isNew = Files.notExists(zone.folder().resolve("zone.json"));
        return isNew && admin().program().equals(Shell.statemesh()) ? SHORT_WAITS.get(engine) : List.of();
    }

    EmbeddedZone zone() {
        return zone;
    }

    Engine engine() {
        return engine;
    }

    Actor admin() {
        return zone.admin();
    }

    /** Returns the customer of a journey, who is not registered yet. */
    Customer customer(Capability capability) {
        return new Customer(this, capability.id() + suffix, zone.folder());
    }

    /** Returns the URL of the chain's JSON-RPC endpoint. */
    String rpc() {
        return file("chain.json").path("rpc").asText();
    }

    /** Runs a command that spends from the zone's wallet. Two at once would choose the same nonce. */
    synchronized void fund(String... arguments) {
        admin().ok(arguments);
    }

    /** Returns a customer's own bucket outside the zone, and starts it on first use. */
    synchronized InternetBucket outsideBucket() {
        if (outsideBucket == null) {
            outsideBucket = new InternetBucket(zone.home(), "198.51.100");
        }
        return outsideBucket;
    }

    /** Returns the folder of the region's second zone. */
    Path secondZone() {
        return Path.of(zone.folder().toString().replaceFirst("-1$", "") + "-2");
    }

    /** Returns the address of a machine of {@code up --engine kubernetes}. */
    String addressOf(String machine) {
        return admin().run(
                        "ip",
                        "-json",
                        "-4",
                        "-n",
                        "sm-" + file("zone.json").path("network") + "-" + machine,
                        "address",
                        "show",
                        "eth0")
                .json()
                .findPath("local")
                .asText();
    }

    JsonNode file(String name) {
        return Shell.json(zone.folder().resolve(name));
    }

    /** Waits until the master uses all nodes, so that no later election moves a journey's pods. */
    void awaitAllElected() {
        Journey.eventually(() -> {
            JsonNode towers = Journey.json(admin(), "towers");
            assertThat(towers.findValuesAsText("elected"))
                    .as("%s", towers)
                    .hasSameSizeAs(zone.nodes())
                    .containsOnly("true");
            assertThat(admin().ok("node", "list")).doesNotContain("jailed", "unelected");
        });
    }

    /** Returns the nodes in ascending order of their number of pods. */
    List<String> nodesByLoad() {
        List<String> used =
                admin().kubectl("get", "pods", "-A", "-o", "json").json().findValuesAsText("nodeName");
        return zone.nodes().stream()
                .sorted(Comparator.comparingInt(node -> Collections.frequency(used, node)))
                .toList();
    }

    void powerOff(String node) {
        zone.killNode(node);
        poweredOff.add(node);
    }

    Set<String> poweredOff() {
        return Set.copyOf(poweredOff);
    }

    void powerOnAll() {
        poweredOff.forEach(zone::startNode);
        poweredOff.clear();
    }

    long pidOf(String machine, String component) {
        return Shell.json(servicesOf(machine).resolve("run/" + component + ".json"))
                .path("pid")
                .asLong();
    }

    /** Returns the records of a machine's processes and components, by their names. */
    Map<String, JsonNode> records(String machine) throws IOException {
        Map<String, JsonNode> records = new TreeMap<>();
        list(servicesOf(machine).resolve("run")).stream()
                .filter(file -> file.toString().endsWith(".json"))
                .map(Shell::json)
                .filter(record -> record.has("pid"))
                .forEach(record -> records.put(record.path("name").asText(), record));
        return records;
    }

    /** Sends SIGKILL to the processes of those of these components that the zone has, and waits until the components run again. */
    void kill(List<String> components) {
        zone.expectExits(components::contains);
        Map<Path, Long> killed = components.stream()
                .map(component -> servicesOf(CONTROL_MACHINE).resolve("run/" + component + ".json"))
                .filter(Files::exists)
                .collect(Collectors.toMap(
                        record -> record,
                        record -> Shell.json(record).path("pid").asLong()));
        assertThat(killed).as("processes of %s", components).isNotEmpty();
        Set.copyOf(killed.values())
                .forEach(pid -> ProcessHandle.of(pid).orElseThrow().destroyForcibly());
        Journey.eventually(() -> killed.forEach((record, pid) ->
                assertThat(Shell.json(record).path("pid").asLong()).isPositive().isNotEqualTo(pid)));
    }

    /**
     * Returns the end of each log whose component has one of the words in its name. The logs of shared processes are always included,
     * because they say why such a process exited. It works while the zone is down.
     */
    String logs(List<String> words) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String machine : machines()) {
            for (Path log : list(servicesOf(machine).resolve("logs"))) {
                String name = log.getFileName().toString();
                if (name.endsWith(".log")
                        && (name.contains("-components") || words.stream().anyMatch(name::contains))) {
                    text.append("%n--- the end of %s%n".formatted(zone.folder().relativize(log)))
                            .append(admin().run("tail", "-n" + LOG_LINES, log.toString())
                                    .out());
                }
            }
        }
        return text.toString();
    }

    List<String> machines() throws IOException {
        return engine == Engine.EMBEDDED
                ? List.of(CONTROL_MACHINE)
                : list(zone.folder().resolve("nodes")).stream()
                        .map(folder -> folder.getFileName().toString())
                        .toList();
    }

    /** Returns the folder of a machine's supervisor. The embedded engine has one supervisor for the whole zone. */
    private Path servicesOf(String machine) {
        return engine == Engine.EMBEDDED
                ? zone.folder()
                : zone.folder().resolve("nodes/" + machine + "/var/lib/statemesh/services");
    }

    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    @Override
    public synchronized void close() {
        try (InternetBucket _ = outsideBucket) {
            zone.close();
        }
    }
}
