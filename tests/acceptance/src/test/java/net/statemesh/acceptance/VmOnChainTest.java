// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** A virtual machine in a zone with elections and billing. Epochs last a minute. */
@Tag("acceptance")
@Timeout(1200)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VmOnChainTest extends ZoneSubjects<EmbeddedZone> {
    private static final int PERIOD_SECONDS = 15;
    private static final String PAGE = "Hello from the virtual machine demo.";

    private GuestMachine guest;

    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith("--billing", "--billing-period=" + PERIOD_SECONDS + "s");
    }

    @BeforeAll
    void create() {
        zone().admin().ok("vms", "enable");
        guest = new GuestMachine(zone().owner(), "demo", "root");
        guest.create("--image=tiny", "--port=80").succeeded();
        guest.awaitPage(PAGE);
    }

    @Test
    @Order(1)
    void guestMigratesAwayFromAJailedNode() {
        GuestMachine.await()
                .until(
                        () -> zone().admin().statemesh("towers", "-o", "json").json(),
                        towers -> towers.findValuesAsText("elected").equals(List.of("true", "true", "true")));
        String boot = guest.bootId();
        String node = guest.node();

        zone().stopTower(node);

        guest.awaitRunningAwayFrom(node);
        assertThat(zone().admin().ok("node", "status", node)).contains("Jailed");
        guest.awaitPage(PAGE);
        assertThat(guest.bootId()).isEqualTo(boot);
        assertThat(zone().owner().ok("history", "demo")).contains("Migrated");
    }

    @Test
    @Order(2)
    void stoppedMachinePaysOnlyForItsDisks() {
        GuestMachine.await()
                .untilAsserted(() -> assertThat(meters(Instant.EPOCH)).contains("cpu", "memory", "storage"));

        guest.run("stop").succeeded();
        Instant nextPeriod = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(PERIOD_SECONDS);

        assertThat(GuestMachine.await().until(() -> meters(nextPeriod), meters -> !meters.isEmpty()))
                .containsOnly("storage");
    }

    /** Returns what the machine and its volumes were charged for in the periods from that time on. */
    private List<String> meters(Instant from) {
        String to = "--to=" + Instant.now().plus(1, ChronoUnit.HOURS).truncatedTo(ChronoUnit.SECONDS);
        JsonNode bill =
                zone().statemesh("bill", "--from=" + from, to, "-o", "json").json();
        return bill.findParents("meter").stream()
                .filter(line -> !line.path("workload").asText().equals(Zone.EXAMPLE))
                .map(line -> line.path("meter").asText())
                .toList();
    }
}
