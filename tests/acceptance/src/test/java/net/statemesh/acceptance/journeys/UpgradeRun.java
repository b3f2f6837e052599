// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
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
 * Opens a zone of the last release with this one. The release's own CLI performs the journeys that store something: a volume, a bucket, a
 * file system, a virtual machine, users, and a ledger with a funded pot. The property {@code statemesh.release} names its executable.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class UpgradeRun {
    private static final List<Capability> STORED = List.of(
            Capability.VOLUMES,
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
        journeys = new Journeys(setup, STORED);
    }

    @BeforeAll
    final void startTheRelease() throws Throwable {
        setup.zone().useProgram(release().toString());
        setup.up();
        journeys.prepare();
    }

    @AfterAll
    final void stop() {
        try (setup) {
            journeys.close();
        }
    }

    @TestFactory
    @Order(1)
    final Stream<DynamicTest> theReleaseStoresData() {
        assertThat(commandsOfTheZone()).anyMatch(this::isOfTheRelease);
        return journeys.perform();
    }

    @TestFactory
    @Order(2)
    final Stream<DynamicTest> thisVersionOpensIt() {
        setup.admin().ok("down", "--grace=1");
        setup.zone().useProgram(Shell.statemesh());
        setup.up();

        assertThat(commandsOfTheZone()).isNotEmpty().noneMatch(this::isOfTheRelease);
        return journeys.verifyAfter("upgrade");
    }

    @TestFactory
    @Order(3)
    final Stream<DynamicTest> theBillIsSettled() {
        return journeys.finish();
    }

    private List<String> commandsOfTheZone() {
        return Shell.json(setup.admin().statemesh("status", "-o", "json").out()).findValuesAsText("pid").stream()
                .map(pid ->
                        setup.admin().run("ps", "-ww", "-o", "args=", "-p", pid).out())
                .toList();
    }

    private boolean isOfTheRelease(String command) {
        return command.contains(release().getParent().toString());
    }

    private static Path release() {
        String program = System.getProperty("statemesh.release");
        assertThat(program)
                .as("the property statemesh.release, which ./build sets")
                .isNotNull();
        return Path.of(program);
    }
}
