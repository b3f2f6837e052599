// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.acceptance.Shell;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Upgrades a running zone of the last release to this one. The release's own CLI performs the journeys that store something: a volume, a database, a bucket, a
 * file system, a virtual machine, users, and a ledger with a funded pot. The property {@code statemesh.release} names its executable, and
 * {@code statemesh.journeys} can select some of these journeys.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class UpgradeRun {
    private static final List<Capability> STORED = List.of(
            Capability.VOLUMES,
            Capability.DATABASES,
            Capability.BUCKETS,
            Capability.FILES,
            Capability.VMS,
            Capability.ACCESS,
            Capability.CHAIN,
            Capability.BILLING);

    private final Setup setup;
    private final Journeys journeys;

    UpgradeRun(Engine engine) {
        setup = Setup.create(engine);
        String selected = System.getProperty("statemesh.journeys", "");
        journeys = new Journeys(setup, selected.isEmpty() ? STORED : Capability.select(selected, engine));
    }

    @BeforeAll
    final void startTheRelease() throws Throwable {
        setup.zone().useProgram(Shell.release().toString());
        setup.up(setup.engine() == Engine.EMBEDDED ? new String[] {"--bridge"} : new String[0]);
        journeys.prepare();
    }

    @AfterAll
    final void stop() {
        try (setup) {
            journeys.close();
        }
    }

    /** The release reserves no CPU time for its towers. Under the load of several journeys, a node can lose its seat and be drained. */
    @TestFactory
    @Order(1)
    final Stream<DynamicTest> theReleaseStoresData() throws IOException {
        assertThat(jvms()).isNotEmpty().allMatch(this::isOfTheRelease);
        return journeys.performOneAtATime();
    }

    @TestFactory
    @Order(2)
    final Stream<DynamicTest> thisVersionUpgradesIt() {
        setup.zone().expectExits(_ -> true);
        setup.zone().useProgram(Shell.statemesh());
        setup.up();
        return Stream.concat(
                Stream.of(
                        DynamicTest.dynamicTest(
                                "no JVM of the release is left",
                                () -> assertThat(jvms()).isNotEmpty().noneMatch(this::isOfTheRelease)),
                        DynamicTest.dynamicTest("components share processes", this::assertComponentsShareProcesses)),
                journeys.verifyAfter("upgrade"));
    }

    /** Containers and mounts outlive an upgrade. After a restart, this version has to open all data by itself. */
    @TestFactory
    @Order(3)
    final Stream<DynamicTest> thisVersionRestartsIt() throws Throwable {
        Stream<DynamicTest> verification = journeys.verifyAfter(Fault.RESTART);
        return Stream.concat(
                Stream.of(DynamicTest.dynamicTest(
                        "no process of the release is left",
                        () -> assertThat(setup.zone().processes()).isNotEmpty().noneMatch(this::isOfTheRelease))),
                verification);
    }

    @TestFactory
    @Order(4)
    final Stream<DynamicTest> theBillIsSettled() {
        return journeys.finish(List.of(Capability.values()));
    }

    /** Returns the JVMs that run components or supervisors. The daemon of a mounted file system belongs to its pod, and stays. */
    private List<String> jvms() throws IOException {
        return setup.zone().processes().stream()
                .filter(process -> process.contains(" net.statemesh.launcher.Main run "))
                .toList();
    }

    private void assertComponentsShareProcesses() throws IOException {
        Map<String, Long> pids = Shell.json(
                        setup.admin().statemesh("status", "-o", "json").out())
                .path("components")
                .valueStream()
                .collect(Collectors.toMap(
                        row -> row.path("name").asText(), row -> row.path("pid").asLong()));
        for (String node : setup.zone().nodes()) {
            switch (setup.engine()) {
                case EMBEDDED -> assertShare(pids, "machine-components", "%s-" + node, "agent", "tower");
                case KUBERNETES ->
                    assertShare(pids, "machine-components", node + "/%s", "mesh", "node-service", "network", "tower");
            }
        }
        if (setup.engine() == Engine.KUBERNETES) {
            String row = Setup.CONTROL_MACHINE + "/%s";
            assertShare(pids, "machine-components", row, "mesh", "zone-maintenance");
            assertShare(pids, "control-components", row, "zone-master", "enrollment", "cluster-dns");
        }
    }

    /** @param row the format of the components' names in {@code status} */
    private void assertShare(Map<String, Long> pids, String role, String row, String... components) throws IOException {
        List<String> names = Stream.of(components).map(row::formatted).toList();
        Long pid = pids.get(names.getFirst());
        assertThat(names.stream().map(pids::get))
                .as("the pids of %s in %s", names, pids)
                .containsOnly(pid);
        assertThat(jvms()).anyMatch(jvm -> jvm.startsWith(pid + " ") && jvm.contains(" run " + role + " "));
    }

    private boolean isOfTheRelease(String command) {
        return command.contains(Shell.release().getParent().toString());
    }
}
