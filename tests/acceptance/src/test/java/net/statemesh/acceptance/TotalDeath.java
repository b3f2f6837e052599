// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Processes of a zone that nobody is left to start again, or that somebody is. */
abstract class TotalDeath extends ZoneSubject<EmbeddedZone> {
    TotalDeath(EmbeddedZone zone) {
        super(zone);
    }

    @Test
    void upAfterEveryProcessWasKilledEndsReady() {
        String url = zone.url(Zone.EXAMPLE);
        List<Long> before = zone.recordedPids();
        zone.killAll();

        JsonNode up = zone.up();
        assertThat(up.path("example").path("url").asText()).isEqualTo(url);
        assertServes(url);
        // A shared process writes the records of its components only once it has started.
        await().untilAsserted(() -> assertThat(zone.recordedPids()).doesNotContainAnyElementsOf(before));
    }

    @Test
    void deadSupervisorStopsNothingAndUpBringsItBack() {
        String url = zone.url(Zone.EXAMPLE);
        long supervisor = zone.pid("supervisor");
        long master = zone.pid("master");
        zone.signal("supervisor", "-KILL");

        Shell.Result status = zone.admin().statemesh("status");
        assertThat(status.exitCode()).isEqualTo(2);
        assertThat(status.out()).contains("supervisor does not run").contains("statemesh up");
        assertServes(url);

        zone.up();
        assertThat(zone.pid("supervisor")).isNotEqualTo(supervisor);
        assertThat(zone.pid("master")).isEqualTo(master);
        // Volumes and elections may still be recovering from an earlier test.
        await().untilAsserted(() ->
                assertThat(zone.admin().statemesh("status").exitCode()).isZero());
    }

    @Test
    void whatDiesIsStartedAgainWithTheReasonKept() {
        zone.kill("registry");

        JsonNode status =
                Shell.json(zone.admin().statemesh("status", "-o", "json").out());
        JsonNode component = status.path("components")
                .valueStream()
                .filter(one -> one.path("name").asText().equals("registry"))
                .findFirst()
                .orElseThrow();
        assertThat(component.path("restarts").asInt()).isPositive();
        assertThat(component.path("lastExit").asText()).isNotEmpty();
    }
}
