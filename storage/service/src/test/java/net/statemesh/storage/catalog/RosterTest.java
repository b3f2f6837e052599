// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.block.catalog.Catalog;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.Host;
import net.statemesh.storage.wire.Json;
import org.junit.jupiter.api.Test;

class RosterTest {
    private final AtomicLong nowMillis = new AtomicLong();
    private final Roster roster = new Roster(nowMillis::get);

    @Test
    void placementWaitsForTiersOnlyWhereUnvouchedNodesExist() {
        Directory closed = Directory.ofFounders(List.of(), "");
        Directory open = Json.read(Json.bytes(closed.withNodes(Map.of(), true)), Directory.class);
        assertThat(roster.placement(List.of(), closed)).isPresent();
        assertThat(roster.placement(List.of(), open)).isEmpty();
        survey();
        assertThat(roster.placement(List.of(), open)).isPresent();
    }

    @Test
    void unvouchedNodeHasAtMostItsProvenDiskWhateverItReports() {
        survey();
        for (long usedBytes : List.of(-5_000L, 0L, 300L, 5_000L)) {
            roster.accept(
                    "x",
                    new NodeReport("", Long.MAX_VALUE, 0, Map.of("v", usedBytes), Set.of(), Map.of(), Map.of(), false));
            Host host = Json.read(Json.bytes(roster.hosts(List.of(), List.of()).getFirst()), Host.class);
            assertThat(host.roomBytes()).isEqualTo(1_000);
            assertThat(host.tier()).isEqualTo(Host.Tier.PROBATION);
        }
    }

    @Test
    void restartedVoterGivesNodesTimeToReportBeforeItReplacesThem() {
        Directory directory = Directory.ofFounders(List.of(), "");
        Catalog catalog = new Catalog(List.of());
        long revision = catalog.apply(new Command.Create("v", 1L << 30, 3, false, "", false, ""), 1)
                .orElseThrow()
                .revision();
        catalog.apply(new Command.Place("v", revision, List.of("a", "b", "c"), List.of(), List.of()), 1);

        report("a", "spare");
        assertThat(roster.plan(catalog.volumes(), directory)).isEmpty();

        nowMillis.set(Roster.FIRST_REPORT_MILLIS);
        report("a", "spare");
        assertThat(roster.plan(catalog.volumes(), directory))
                .singleElement()
                .satisfies(place -> assertThat(place.placed()).contains("spare"));
    }

    private void report(String... nodes) {
        for (String node : nodes) {
            roster.accept(node, new NodeReport("", 1L << 40, 0, Map.of(), Set.of(), Map.of(), Map.of(), false));
        }
    }

    private void survey() {
        Question survey = new Question.Survey(
                Map.of("x", new Question.Standing("x", Host.Use.OPEN, Host.Tier.PROBATION, 1_000)), true);
        roster.accept((Question.Survey) Json.read(Json.bytes(survey), Question.class));
    }
}
