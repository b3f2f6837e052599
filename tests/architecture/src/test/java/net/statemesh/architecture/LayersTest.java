// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Enforces the dependency rules of ARCHITECTURE.md: a module may depend only on the modules listed for it. */
class LayersTest {
    private static final Path KNOWN_CYCLES = Rooms.ROOT.resolve("tests/architecture/known-package-cycles.txt");

    /** Maps each Maven module, by its artifact ID, to the modules above it in this list that it may depend on. */
    private static final Map<String, List<String>> ALLOWED = parse("""
            errors:
            machine:
            daemon:
            cron:
            identity: errors machine
            images: daemon errors machine
            postgres: errors machine
            s3-client: machine

            vdf:
            lachesis:
            evm: vdf
            ledger: evm
            contracts: evm vdf
            client: contracts errors evm machine
            tower: client contracts daemon errors evm machine vdf
            validator: client contracts daemon errors evm identity lachesis ledger machine vdf

            health:
            dns:
            api: cron errors machine
            cluster: errors machine
            kube-embedded: cron daemon errors machine
            ingress: api daemon dns errors identity machine
            databases: daemon machine
            zone: api cron daemon databases errors health identity machine s3-client

            block:
            csi:
            objects: machine
            files: daemon errors identity machine postgres s3-client
            mounts: api csi daemon errors files machine s3-client
            storage: block csi daemon identity machine
            volumes: api block daemon identity machine s3-client storage

            mesh: daemon errors machine
            directory: api client contracts errors evm machine mesh
            gateway: api daemon directory errors machine mesh

            datapath: machine
            network: api daemon datapath dns errors machine
            node: api csi daemon datapath errors health identity machine network
            join: api daemon errors evm identity machine mesh
            machines: api errors images machine
            capacity: api daemon errors machine vdf

            metering: api daemon errors evm machine
            payments: client contracts daemon errors evm machine
            bridge: client contracts daemon errors evm machine payments
            billing: api client contracts daemon errors evm identity machine metering payments postgres

            deploy: api client daemon errors images machine machines payments
            builder: deploy errors images machine
            console: api bridge client contracts daemon deploy directory errors evm machine payments
            cli: api bridge client contracts daemon deploy directory errors evm images machine machines metering \
                payments vdf

            host: api billing cli client cluster daemon datapath deploy directory errors evm identity join machine \
                network node payments postgres
            services: host api builder capacity daemon deploy errors identity images ingress machine mesh postgres storage zone
            control: host services api billing client cluster contracts cron daemon errors evm identity join machine \
                mesh validator zone
            components: host services control api billing bridge capacity cli client cluster console contracts daemon datapath \
                deploy directory errors evm gateway identity images ingress join kube-embedded machine mesh metering \
                mounts network node payments postgres storage tower validator volumes zone
            node-join: host control components api capacity cli client cluster contracts deploy errors evm identity images join \
                machine mesh mounts network node tower
            lifecycle: host services control components api billing bridge cli client cluster contracts daemon deploy \
                directory errors evm gateway identity join kube-embedded machine node payments s3-client tower validator \
                volumes
            launcher: host services control components node-join lifecycle api cli client cluster contracts csi daemon \
                datapath deploy errors evm files gateway identity images join machine mesh network node payments \
                s3-client storage tower validator zone

            load:
            anvil: evm machine
            simulator:
            block-simulator: block simulator
            health-simulator: health simulator
            lachesis-simulator: lachesis simulator
            chain-simulator: contracts evm lachesis ledger simulator validator vdf
            storage-cluster: block csi identity machine storage
            """);

    /** The entry points of benchmarks and simulations, which may use every module. */
    private static final Set<String> TOOLS = Set.of("bench", "sim");

    private static final Map<String, String> MODULE_OF_CLASS = modulesOfClasses();

    /** Reads the sources, because a new module need not be on this test's class path yet. */
    @Test
    void everyModuleWithSourcesIsListedAndNoOther() {
        List<String> modules = Rooms.all().entrySet().stream()
                .filter(module -> Files.isDirectory(module.getValue().resolve("src/main/java")))
                .map(Map.Entry::getKey)
                .filter(module -> !TOOLS.contains(module))
                .toList();

        assertThat(ALLOWED.keySet()).containsExactlyInAnyOrderElementsOf(modules);
    }

    @Test
    void modulesAreListedAfterTheirDependencies() {
        Set<String> earlier = new HashSet<>();
        ALLOWED.forEach((module, dependencies) -> {
            assertThat(dependencies).as(module).allMatch(earlier::contains);
            earlier.add(module);
        });
    }

    @Test
    void everyClassBelongsToAModule() {
        assertThat(Rooms.CLASSES.stream().map(JavaClass::getName).filter(name -> !MODULE_OF_CLASS.containsKey(name)))
                .isEmpty();
    }

    @TestFactory
    Stream<DynamicTest> modulesUseOnlyTheirAllowedDependencies() {
        return ALLOWED.keySet().stream().map(module -> DynamicTest.dynamicTest(module, () -> check(module)));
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

    private static void check(String module) {
        Set<String> forbidden = new HashSet<>(ALLOWED.keySet());
        forbidden.remove(module);
        ALLOWED.get(module).forEach(forbidden::remove);
        noClasses()
                .that(describe("are in " + module, (JavaClass type) -> module.equals(moduleOf(type))))
                .should()
                .dependOnClassesThat(describe(
                        "are in other modules than " + ALLOWED.get(module),
                        (JavaClass type) -> forbidden.contains(moduleOf(type))))
                .check(Rooms.CLASSES);
    }

    private static String moduleOf(JavaClass type) {
        return MODULE_OF_CLASS.getOrDefault(type.getBaseComponentType().getName(), "");
    }

    /** A package can span several modules, so the build folder that contains a class identifies its module. */
    private static Map<String, String> modulesOfClasses() {
        Map<String, String> folders = new HashMap<>();
        Rooms.all().forEach((module, folder) -> folders.put("/" + Rooms.ROOT.relativize(folder) + "/target/", module));
        Map<String, String> modules = new HashMap<>();
        for (JavaClass type : Rooms.CLASSES) {
            String location = type.getSource().orElseThrow().getUri().toString();
            folders.forEach((folder, module) -> {
                if (location.contains(folder)) {
                    modules.put(type.getName(), module);
                }
            });
        }
        return modules;
    }

    private static Map<String, List<String>> parse(String table) {
        Map<String, List<String>> modules = new LinkedHashMap<>();
        table.lines()
                .filter(line -> !line.isEmpty())
                .map(line -> List.of(line.split(":? +|:$")))
                .forEach(words -> modules.put(words.getFirst(), words.subList(1, words.size())));
        return modules;
    }
}
