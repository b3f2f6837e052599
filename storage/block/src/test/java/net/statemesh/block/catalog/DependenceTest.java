// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DependenceTest {
    /** Nodes are letters; there is one volume. */
    private static Dependence of(String copies, String voters, String leaving, String away) {
        Map<String, Long> inStep = Stream.of(copies.split("")).collect(Collectors.toMap(node -> node, _ -> 1L));
        VolumeState volume = new VolumeState(
                "v",
                1,
                1,
                "",
                false,
                0,
                new VolumeState.Term(1, "", 0, 0, 0),
                new VolumeState.Copies(3, false, List.of(), List.of(), inStep),
                new VolumeState.Snapshots(0, List.of()),
                "");
        return new Dependence(
                Stream.of("a", "b", "c", "d")
                        .map(node -> new Host(
                                node,
                                node,
                                leaving.contains(node) ? Host.Use.LEAVING : Host.Use.OPEN,
                                away.contains(node) ? 60_000 : 0,
                                1,
                                0,
                                1,
                                Set.of()))
                        .toList(),
                List.of(volume),
                List.of(voters.split("")));
    }

    @ParameterizedTest
    @CsvSource({"abc, abc, a, -", "bcd, bcd, -, -", "abcd, bcd, ab, -"})
    void nodeMayGoWhereTwoCopiesAndMostVotersStay(String copies, String voters, String leaving, String away) {
        assertThat(of(copies, voters, leaving, away).on("a")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "abc, abc, -, -, it stores volume replicas",
        "ab, abc, a, -, need another node",
        "abc, bcd, ab, -, need another node",
        "abc, bcd, a, c, need another node",
        "cd, abc, a, b, needs a majority of"
    })
    void otherwiseItIsToldWhyNot(String copies, String voters, String leaving, String away, String why) {
        assertThat(of(copies, voters, leaving, away).on("a").orElseThrow()).contains(why);
    }
}
