// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

/** Pure rooms have no clock, I/O, threads or randomness of their own: a seed replays any failure. */
class PurityTest {
    private static final String[] PURE_ROOMS = {
        "net.statemesh.vdf..",
        "net.statemesh.cron..",
        "net.statemesh.dns..",
        "net.statemesh.block..",
        "net.statemesh.datapath.policy..",
        "net.statemesh.evm..",
        "net.statemesh.contracts..",
        "net.statemesh.health..",
        "net.statemesh.lachesis..",
        "net.statemesh.ledger..",
        "net.statemesh.mesh.path..",
        "net.statemesh.metering.rating..",
        "net.statemesh.validator.core..",
        "net.statemesh.validator.event..",
        "net.statemesh.validator.pool..",
        "net.statemesh.simulator..",
        "net.statemesh.zone.scheduler..",
        "net.statemesh.zone.plan.."
    };
    /** Resources of one's own jar are constants. */
    private static final String READER_OF_OWN_RESOURCES = "net.statemesh.contracts.SystemContract";
    /** The system loads code from files only; results are the same with and without it. */
    private static final String LOADER_OF_OWN_LIBRARY = "net.statemesh.vdf.FormsLibrary";

    @Test
    void pureRoomsDoNoInputOrOutput() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE_ROOMS)
                .and()
                .doNotHaveFullyQualifiedName(READER_OF_OWN_RESOURCES)
                .and()
                .doNotHaveFullyQualifiedName(LOADER_OF_OWN_LIBRARY)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.io..", "java.nio.file..", "java.nio.channels..", "java.net..", "io.netty..")
                .check(Rooms.CLASSES);
    }

    @Test
    void pureRoomsHaveNoThreads() {
        pure().dependOnClassesThat(JavaClass.Predicates.assignableTo(Thread.class)
                        .or(JavaClass.Predicates.resideInAPackage("java.util.concurrent"))
                        .and(com.tngtech.archunit.base.DescribedPredicate.not(
                                JavaClass.Predicates.assignableTo(java.util.concurrent.CancellationException.class))))
                .check(Rooms.CLASSES);
    }

    @Test
    void pureRoomsReadNoClock() {
        ArchRule rule = noClasses()
                .that()
                .resideInAnyPackage(PURE_ROOMS)
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(java.time.Clock.class);
        rule.allowEmptyShould(true).check(Rooms.CLASSES);
    }

    @Test
    void pureRoomsDrawNoRandomness() {
        pure().dependOnClassesThat(JavaClass.Predicates.assignableTo(Random.class)
                        .or(JavaClass.Predicates.assignableTo(ThreadLocalRandom.class))
                        .or(JavaClass.Predicates.assignableTo(java.security.SecureRandom.class)))
                .check(Rooms.CLASSES);
    }

    private static com.tngtech.archunit.lang.syntax.elements.ClassesShould pure() {
        return noClasses().that().resideInAnyPackage(PURE_ROOMS).should();
    }
}
