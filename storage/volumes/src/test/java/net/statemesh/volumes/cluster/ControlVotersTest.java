// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.NodeReport;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.catalog.Voter;
import org.junit.jupiter.api.Test;

class ControlVotersTest {
    private static ControlVoters machines(String... names) {
        return new ControlVoters(
                new TreeMap<>(Stream.of(names).collect(Collectors.toMap(name -> name, _ -> "10.32.0.1"))),
                "10.32.0.1:10273");
    }

    private static View leader(List<String> voters, String... reporting) {
        NodeReport report = new NodeReport("", 0, 0, Map.of(), Set.of(), Map.of(), Map.of(), false);
        return new View(
                1,
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                Stream.of(reporting).collect(Collectors.toMap(name -> name, _ -> report)),
                voters);
    }

    @Test
    void onlyRunningControlMachinesBecomeVotersOneAtATime() {
        Directory first = machines("a").found(7);
        assertThat(machines("a", "b", "c")
                        .after(first, leader(List.of("a"), "a", "node"))
                        .next())
                .isEqualTo(first.voters());

        Directory grown = machines("a", "b", "c").after(first, leader(List.of("a"), "a", "b", "c"));
        assertThat(grown.next()).extracting(Voter::node).containsExactly("a", "b");
        assertThat(grown.generation()).isEqualTo(7);
    }

    @Test
    void catalogIsLostOnlyWithMostOfItsVoters() {
        Directory three = machines("a", "b", "c").found(7);

        assertThat(machines("a").hasLostCatalog(three)).isTrue();
        assertThat(machines("a", "c").hasLostCatalog(three)).isFalse();
        assertThat(machines("a", "c")
                        .after(three, leader(List.of("a", "b", "c")))
                        .next())
                .extracting(Voter::node)
                .containsExactly("a", "c");
    }
}
