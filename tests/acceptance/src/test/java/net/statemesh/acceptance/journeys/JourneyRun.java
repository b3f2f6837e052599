// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Performs the journeys on one setup, injects each fault and verifies them again, and then lets them finish.
 *
 * <p>{@code ./build journeys} sets four system properties. {@code statemesh.journeys} selects journeys, {@code statemesh.zone} names the
 * folder of a running zone, {@code statemesh.faults} selects faults, and {@code statemesh.finish} the journeys that finish.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class JourneyRun {
    private final Engine engine;
    private final String[] options;
    private final List<Capability> finishing;
    private final FaultSelection faults = FaultSelection.parse(System.getProperty("statemesh.faults", "all"));
    private Setup setup;
    private Journeys journeys;

    JourneyRun(Engine engine, String... options) {
        this.engine = engine;
        this.options = options;
        String ids = System.getProperty("statemesh.finish", "");
        this.finishing = ids.isEmpty() ? List.of(Capability.values()) : Capability.select(ids, engine);
    }

    @BeforeAll
    final void start() throws Throwable {
        setup = Setup.provided().orElseGet(() -> Setup.create(engine));
        List<Capability> selected = Capability.select(System.getProperty("statemesh.journeys", ""), setup.engine());
        journeys = new Journeys(setup, selected);
        if (journeys.isEmpty()) {
            return;
        }
        if (!setup.zone().exists()) {
            Journeys.timed("the zone is up", () -> setup.up(options));
        }
        journeys.prepare();
    }

    @AfterAll
    final void stop() {
        try (Setup _ = setup) {
            if (journeys != null) {
                journeys.close();
            }
        }
    }

    @TestFactory
    @Order(1)
    final Stream<DynamicTest> perform() {
        return journeys.perform();
    }

    /** This precedes the loss of a node, after which the replicas are no longer spread over all nodes. */
    @TestFactory
    @Order(2)
    final Stream<DynamicTest> jvmKills() {
        return faults.includesJvmKills() ? journeys.killEachJvm() : Stream.empty();
    }

    @TestFactory
    @Order(3)
    final Stream<DynamicTest> nodeLoss() throws Throwable {
        return after(Fault.NODE_LOSS);
    }

    @TestFactory
    @Order(4)
    final Stream<DynamicTest> controlPlaneLoss() throws Throwable {
        setup.powerOnAll();
        return after(Fault.CONTROL_PLANE_LOSS);
    }

    @TestFactory
    @Order(5)
    final Stream<DynamicTest> crash() throws Throwable {
        return setup.engine() == Engine.EMBEDDED ? after(Fault.CRASH) : Stream.empty();
    }

    @TestFactory
    @Order(6)
    final Stream<DynamicTest> restart() throws Throwable {
        return after(Fault.RESTART);
    }

    @TestFactory
    @Order(7)
    final Stream<DynamicTest> finish() {
        return journeys.finish(finishing);
    }

    private Stream<DynamicTest> after(Fault fault) throws Throwable {
        return faults.includes(fault) && !journeys.isEmpty() ? journeys.verifyAfter(fault) : Stream.empty();
    }
}
