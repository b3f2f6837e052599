// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.acceptance.Shell;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * One network on upstream Kubernetes: four validators, of which one is powered off throughout, two zones with two nodes each, and a
 * bridge.
 */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NetworkTest {
    private Setup setup;

    @BeforeAll
    void start() {
        setup = NetworkJourney.start("--validators=4", "--bridge");
        setup.powerOff("validator-4");
    }

    @AfterAll
    void stop() {
        setup.close();
    }

    @Test
    @Order(1)
    void mistakesAreNamedBeforeAnythingChanges() throws IOException {
        String address = setup.admin().ok("dev", "node", "add", "control-2").strip();
        Path files = setup.zone().folder().resolve("nodes/control-2/etc/statemesh");
        String network = Files.readString(setup.zone().folder().resolve("chain/network.json"));
        Files.writeString(files.resolve("right.json"), network);
        Files.writeString(files.resolve("wrong.json"), network.replace("60000", "60001"));
        Files.copy(setup.zone().folder().resolve("account.key"), files.resolve("owner.key"));
        setup.admin().ok("chain", "keys", "new", files.resolve("poor.key").toString(), "--unencrypted");
        String before = registryAndOwner();
        String create =
                "cd /etc/statemesh; statemesh zone create --no-backups --domain example.test --machine control-2 --address "
                        + address;

        assertRefused(
                create + " --name new --network wrong.json --key owner.key",
                "is not the network file that its peers use");
        assertRefused(
                create + " --name new --network right.json --key poor.key", "has 0 MESH, but the zone needs 55.1 MESH");
        assertRefused(create + " --name local-2 --network right.json --key owner.key", "local-2 already has");

        assertThat(registryAndOwner()).isEqualTo(before);
        assertThat(setup.zone().folder().resolve("nodes/control-2/var/lib/statemesh/zone"))
                .doesNotExist();
    }

    @Test
    @Order(2)
    void moneyCrossesTheBridgeAndBothZonesAndAddsUp() throws IOException, InterruptedException {
        MoneyRoundTrip trip = new MoneyRoundTrip(setup.customer(Capability.BRIDGE));
        trip.perform();
        trip.verify();
        trip.finish();
    }

    private String registryAndOwner() {
        return setup.admin().ok("chain", "zones", "list", "-o", "json")
                + setup.admin().ok("chain", "account");
    }

    private void assertRefused(String script, String message) {
        Shell.Result result = setup.admin().on("control-2", script);
        assertThat(result.exitCode()).as(result.all()).isOne();
        assertThat(result.err().replaceAll("\\s+", " ")).contains(message);
    }
}
