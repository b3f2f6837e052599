// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Holds the arrows of ARCHITECTURE.md: a room may know only the rooms listed beside it. */
class LayersTest {
    /** Room (package below net.statemesh) to the rooms it may know. */
    private static final Map<String, List<String>> MAY_KNOW = Map.ofEntries(
            Map.entry("api.error", List.of()),
            Map.entry("machine", List.of()),
            Map.entry("daemon", List.of()),
            Map.entry("cron", List.of()),
            Map.entry("vdf", List.of()),
            Map.entry("evm", List.of("vdf")),
            Map.entry("contracts", List.of("evm", "vdf")),
            Map.entry("client", List.of("api.error", "contracts", "evm", "machine")),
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
            Map.entry("csi", List.of()),
            Map.entry("storage", List.of("block", "csi", "daemon", "identity", "machine")),
            Map.entry("volumes", List.of("api", "block", "daemon", "identity", "machine", "storage")),
            Map.entry("dns", List.of()),
            Map.entry("datapath", List.of("machine")),
            Map.entry("health", List.of()),
            Map.entry("health.simulator", List.of("health", "simulator")),
            Map.entry("identity", List.of("api.error", "machine")),
            Map.entry("images", List.of("api.error", "machine")),
            Map.entry("api", List.of("api.error", "cron", "machine")),
            Map.entry("kube", List.of("api.error", "cron", "daemon", "machine")),
            Map.entry(
                    "node",
                    List.of("api", "api.error", "csi", "daemon", "datapath", "dns", "health", "identity", "machine")),
            Map.entry("zone", List.of("api", "api.error", "cron", "daemon", "health", "identity", "machine")),
            Map.entry("ingress", List.of("api", "api.error", "daemon", "dns", "identity", "machine")),
            Map.entry("cli", List.of("api", "api.error", "client", "contracts", "evm", "images", "machine", "vdf")),
            Map.entry(
                    "launcher",
                    List.of(
                            "api",
                            "api.error",
                            "daemon",
                            "datapath",
                            "identity",
                            "images",
                            "machine",
                            "kube",
                            "node",
                            "zone",
                            "ingress",
                            "cli",
                            "client",
                            "contracts",
                            "evm",
                            "storage",
                            "volumes",
                            "tower",
                            "validator",
                            "vdf")));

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
                                .allowEmptyShould(true)
                                .check(Rooms.CLASSES)));
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("net.statemesh.(*)..").should().beFreeOfCycles().check(Rooms.CLASSES);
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
        return DescribedPredicate.describe("live in " + rooms, type -> rooms.contains(room(type)));
    }

    /** A room may be a package of another room's: the longest name counts. */
    private static String room(JavaClass type) {
        return MAY_KNOW.keySet().stream()
                .filter(room -> (type.getPackageName() + ".").startsWith("net.statemesh." + room + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }
}
