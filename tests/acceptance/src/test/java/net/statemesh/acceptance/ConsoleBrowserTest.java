// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The console in headless Chromium. The scenarios are in {@code clients/console/src/test/web/browser}, and build on the first one. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleBrowserTest extends ZoneSubjects<EmbeddedZone> {
    /** A scenario waits for several builds and restores, and must be able to report the one that times out. */
    private static final Duration SCENARIO_LIMIT = Duration.ofMinutes(20);

    @Override
    EmbeddedZone start() {
        // Volumes need two nodes. The scenario that adds a domain serves the resolver's port.
        return EmbeddedZone.startWith("--billing", "--bridge", "--nodes=2", "--resolver=127.0.0.1:" + FreePorts.one());
    }

    @Test
    @Order(1)
    void customerGoesFromAWalletToARunningApplication() {
        zone().admin().ok("users", "settings", "selfService=true");
        browse("customer");
    }

    @Test
    @Order(2)
    void customersAreIsolatedFromEachOtherAndFromTheirApplications() {
        browse("isolation");
    }

    @Test
    @Order(3)
    void lostConnectionAndEndedLoginRecover() {
        zone().expectExits("ingress"::equals);
        browse("recovery");
    }

    @Test
    @Order(4)
    void customerIsBilledAndOperatorClaimsTheEarnings() {
        browse("money");
    }

    @Test
    @Order(5)
    void customerManagesDomainsStorageAndVirtualMachines() {
        browse("resources");
    }

    @Test
    @Order(5)
    void customerDeploysATemplateChangesItsSettingsAndRestoresItsVolume() {
        try (InternetBucket bucket = new InternetBucket(zone().home(), "198.51.100")) {
            browse(
                    "settings",
                    InternetBucket.withKeys(zone().admin().shell())
                            .with("BACKUP_URL", bucket.secureUrl("/notes"))
                            .with("AWS_CA_BUNDLE", bucket.authority().toString()));
        }
    }

    @Test
    @Order(5)
    void customerManagesADatabase() {
        browse("databases");
    }

    @Test
    @Order(6)
    void pagesStaySmallWithMuchData() {
        browse("speed").lines().filter(line -> line.contains("console-")).forEach(System.out::println);
    }

    @Test
    @Order(5)
    void ownerWorksWithATeamAndAdministratorManagesTheZone() {
        browse("team");
        browse("administration");
    }

    @Test
    @Order(5)
    void customerDeploysFromGitAndRestoresADroppedTable() {
        browse("git");
    }

    private String browse(String scenario) {
        return browse(scenario, zone().admin().shell());
    }

    private static String browse(String scenario, Shell shell) {
        Path sources = Path.of(Shell.statemesh()).resolveSibling("clients/console/src");
        // npm needs the user's own settings, so the tools are installed before HOME changes.
        new Shell().run(sources.resolve("main/web/install").toString()).succeeded();
        Shell.Result result = shell.limitedTo(SCENARIO_LIMIT)
                .run(sources.resolve("test/web/browse").toString(), scenario);
        assertThat(result.exitCode()).as(result.all()).isZero();
        return result.out();
    }
}
