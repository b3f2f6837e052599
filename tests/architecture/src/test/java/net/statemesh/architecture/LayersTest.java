// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Enforces the dependency rules of ARCHITECTURE.md: a module may depend only on the modules listed for it. */
class LayersTest {
    private static final Path KNOWN_CYCLES = Rooms.ROOT.resolve("tests/architecture/known-package-cycles.txt");

    /** Maps each module, by its package below net.statemesh, to the modules that it may depend on. */
    private static final Map<String, List<String>> MAY_KNOW = Map.ofEntries(
            Map.entry("api.error", List.of()),
            Map.entry("machine", List.of()),
            Map.entry("daemon", List.of()),
            Map.entry("cron", List.of()),
            Map.entry(
                    "billing",
                    List.of(
                            "api",
                            "api.error",
                            "client",
                            "contracts",
                            "daemon",
                            "evm",
                            "identity",
                            "machine",
                            "metering",
                            "payments",
                            "postgres")),
            Map.entry("postgres", List.of("api.error", "machine")),
            Map.entry("s3", List.of("machine")),
            Map.entry("files", List.of("api.error", "daemon", "identity", "machine", "postgres", "s3")),
            Map.entry("vdf", List.of()),
            Map.entry("evm", List.of("vdf")),
            Map.entry("contracts", List.of("evm", "vdf")),
            Map.entry("client", List.of("api.error", "contracts", "evm", "machine")),
            Map.entry("bridge", List.of("api.error", "client", "contracts", "daemon", "evm", "machine", "payments")),
            Map.entry("payments", List.of("api.error", "client", "contracts", "daemon", "evm", "machine")),
            Map.entry("tower", List.of("api.error", "client", "contracts", "daemon", "evm", "machine", "vdf")),
            Map.entry("anvil", List.of("evm", "machine")),
            Map.entry("load", List.of()),
            Map.entry("lachesis", List.of()),
            Map.entry("ledger", List.of("evm")),
            Map.entry(
                    "validator",
                    List.of(
                            "api.error",
                            "client",
                            "contracts",
                            "daemon",
                            "evm",
                            "identity",
                            "lachesis",
                            "ledger",
                            "machine",
                            "vdf")),
            Map.entry("simulator", List.of()),
            Map.entry("lachesis.simulator", List.of("lachesis", "simulator")),
            Map.entry("block", List.of()),
            Map.entry("block.simulator", List.of("block", "simulator")),
            Map.entry(
                    "validator.simulator",
                    List.of("contracts", "evm", "lachesis", "ledger", "simulator", "validator", "vdf")),
            Map.entry("storage.cluster", List.of("block", "csi", "identity", "machine", "storage")),
            Map.entry("csi", List.of()),
            Map.entry("objects", List.of("machine")),
            Map.entry("storage", List.of("block", "csi", "daemon", "identity", "machine")),
            Map.entry("mounts", List.of("api", "api.error", "csi", "daemon", "files", "machine", "s3")),
            Map.entry("volumes", List.of("api", "block", "daemon", "identity", "machine", "s3", "storage")),
            Map.entry("dns", List.of()),
            Map.entry("datapath", List.of("machine")),
            Map.entry("mesh", List.of("api.error", "daemon", "machine")),
            Map.entry("directory", List.of("api", "api.error", "client", "contracts", "evm", "machine", "mesh")),
            Map.entry("gateway", List.of("api", "api.error", "daemon", "directory", "machine", "mesh")),
            Map.entry("cluster", List.of("api.error", "machine")),
            Map.entry("join", List.of("api", "api.error", "daemon", "evm", "identity", "machine", "mesh")),
            Map.entry("metering", List.of("api", "api.error", "daemon", "evm", "machine")),
            Map.entry("health", List.of()),
            Map.entry("health.simulator", List.of("health", "simulator")),
            Map.entry("identity", List.of("api.error", "machine")),
            Map.entry("machines", List.of("api", "api.error", "images", "machine")),
            Map.entry("images", List.of("api.error", "machine")),
            Map.entry("api", List.of("api.error", "cron", "machine")),
            Map.entry("kube", List.of("api.error", "cron", "daemon", "machine")),
            Map.entry(
                    "node",
                    List.of("api", "api.error", "csi", "daemon", "datapath", "dns", "health", "identity", "machine")),
            Map.entry("zone", List.of("api", "api.error", "cron", "daemon", "health", "identity", "machine", "s3")),
            Map.entry("ingress", List.of("api", "api.error", "daemon", "dns", "identity", "machine")),
            Map.entry(
                    "cli",
                    List.of(
                            "api",
                            "api.error",
                            "bridge",
                            "daemon",
                            "client",
                            "contracts",
                            "directory",
                            "evm",
                            "images",
                            "machine",
                            "machines",
                            "metering",
                            "payments",
                            "vdf")),
            Map.entry("builder", List.of("api.error", "cli", "images", "machine")),
            Map.entry(
                    "console",
                    List.of(
                            "api",
                            "api.error",
                            "bridge",
                            "cli",
                            "client",
                            "contracts",
                            "daemon",
                            "directory",
                            "evm",
                            "machine",
                            "payments")),
            Map.entry(
                    "launcher",
                    List.of(
                            "builder",
                            "console",
                            "api",
                            "api.error",
                            "bridge",
                            "daemon",
                            "datapath",
                            "identity",
                            "images",
                            "machine",
                            "mesh",
                            "directory",
                            "gateway",
                            "cluster",
                            "join",
                            "metering",
                            "kube",
                            "node",
                            "zone",
                            "ingress",
                            "cli",
                            "billing",
                            "payments",
                            "postgres",
                            "client",
                            "contracts",
                            "evm",
                            "storage",
                            "files",
                            "mounts",
                            "volumes",
                            "tower",
                            "validator",
                            "vdf")));

    /** The entry points of benchmarks and simulations, which may use every module. */
    private static final Set<String> TOOLS = Set.of("bench", "sim");

    /** Reads the sources, because a new module need not be on this test's class path yet. */
    @Test
    void everyPackageBelongsToAListedModule() {
        Set<String> unlisted = Rooms.packages().stream()
                .filter(name -> room(name).isEmpty())
                .filter(name -> TOOLS.stream().noneMatch(tool -> isWithin(name, tool)))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(unlisted).as("packages without an entry in MAY_KNOW").isEmpty();
    }

    @Test
    void everyListedModuleExists() {
        assertThat(Rooms.packages().stream().map(LayersTest::room)).containsAll(MAY_KNOW.keySet());
    }

    @TestFactory
    Stream<DynamicTest> roomsKnowOnlyWhatLiesBelow() {
        return MAY_KNOW.keySet().stream()
                .sorted()
                .map(room -> DynamicTest.dynamicTest(
                        room,
                        () -> noClasses()
                                .that(liveIn(List.of(room)))
                                .should()
                                .dependOnClassesThat(liveIn(othersThan(room)))
                                .check(Rooms.CLASSES)));
    }

    @Test
    void packagesHaveNoCycles() throws IOException {
        slices().matching("net.statemesh.(*)..").should().beFreeOfCycles().check(Rooms.CLASSES);

        Set<String> found = PackageCycles.dependencies(PackageCycles.graphOf(Rooms.CLASSES));
        Set<String> known = Files.readAllLines(KNOWN_CYCLES).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .collect(Collectors.toSet());
        List<String> changes = PackageCycles.difference(known, found);
        assertThat(changes)
                .withFailMessage(
                        "Break each new cycle (+), and delete each line that is gone (-) from %s:%n%s",
                        KNOWN_CYCLES, String.join("\n", changes))
                .isEmpty();
    }

    @Test
    void noDrawerPackages() {
        noClasses()
                .should()
                .resideInAnyPackage("..util..", "..utils..", "..common..", "..helper..", "..manager..", "..impl..")
                .check(Rooms.CLASSES);
    }

    private static List<String> othersThan(String room) {
        List<String> allowed = MAY_KNOW.getOrDefault(room, List.of());
        return MAY_KNOW.keySet().stream()
                .filter(other -> !other.equals(room) && !allowed.contains(other))
                .sorted()
                .toList();
    }

    private static DescribedPredicate<JavaClass> liveIn(List<String> rooms) {
        return DescribedPredicate.describe("live in " + rooms, type -> rooms.contains(room(type.getPackageName())));
    }

    /** A module's package may lie inside that of another module, so the longest name counts. Empty for an unlisted package. */
    private static String room(String packageName) {
        return MAY_KNOW.keySet().stream()
                .filter(room -> isWithin(packageName, room))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    private static boolean isWithin(String packageName, String room) {
        return (packageName + ".").startsWith("net.statemesh." + room + ".");
    }
}
