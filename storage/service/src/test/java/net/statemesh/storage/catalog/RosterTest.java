// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.block.catalog.Host;
import net.statemesh.storage.wire.Json;
import org.junit.jupiter.api.Test;

class RosterTest {
    private final Roster roster = new Roster(() -> 0);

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

    private void survey() {
        Question survey = new Question.Survey(
                Map.of("x", new Question.Standing("x", Host.Use.OPEN, Host.Tier.PROBATION, 1_000)), true);
        roster.accept((Question.Survey) Json.read(Json.bytes(survey), Question.class));
    }
}
