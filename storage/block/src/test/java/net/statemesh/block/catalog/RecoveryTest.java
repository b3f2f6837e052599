// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryTest {
    private static final List<String> NODES = List.of("a", "b", "c");

    private static VolumeState entry(long revision, List<String> placed, String... inSync) {
        return new VolumeState(
                "v",
                revision,
                1,
                "key",
                false,
                0,
                new VolumeState.Term(revision, "a", 1, 1, 1),
                new VolumeState.Copies(
                        3,
                        false,
                        placed,
                        List.of(),
                        Stream.of(inSync).collect(Collectors.toMap(node -> node, _ -> 1L))),
                new VolumeState.Snapshots(0, List.of()),
                "");
    }

    @Test
    void majorityDecidesWhichReplicasAreInSync() {
        VolumeState recovered = Recovery.of(Map.of(
                        "a", entry(7, NODES, "a", "b"), "b", entry(8, NODES, "a", "b"), "c", entry(99, NODES, "c")))
                .orElseThrow()
                .state();

        assertThat(recovered.copies().inStep()).containsOnlyKeys("a", "b");
        assertThat(recovered.term().epoch()).isEqualTo(8);
    }

    @Test
    void lastReplicaCountsOnlyWhenAllOtherNodesHaveLeftTheZone() {
        Map<String, VolumeState> remembered = Map.of("c", entry(9, NODES, "a", "b", "c"));

        assertThat(Recovery.ofLastReplica(remembered, Set.copyOf(NODES), Set.of("c", "new")))
                .isPresent();
        assertThat(Recovery.ofLastReplica(remembered, Set.of("a", "c"), Set.of("b", "c")))
                .isEmpty();
    }

    @Test
    void outdatedOrSelfDeclaredReplicaIsNotTheLastOne() {
        VolumeState alone = entry(9, List.of("c"), "c");

        assertThat(Recovery.ofLastReplica(Map.of("c", alone), Set.copyOf(NODES), Set.of("b", "c")))
                .isEmpty();
        assertThat(Recovery.ofLastReplica(Map.of("c", alone), Set.of("a", "b"), Set.of("c")))
                .isEmpty();
        assertThat(Recovery.ofLastReplica(Map.of("c", entry(9, NODES, "a", "b")), Set.copyOf(NODES), Set.of("c")))
                .isEmpty();
        assertThat(Recovery.ofLastReplica(
                        Map.of("c", alone, "d", entry(12, List.of("d", "e"), "d", "e")),
                        Set.copyOf(NODES),
                        Set.of("c", "d")))
                .isEmpty();
    }

    @Test
    void oneNodeIsNotEnough() {
        assertThat(Recovery.of(Map.of("c", entry(9, List.of("c"), "c")))).isEmpty();
        assertThat(Recovery.of(Map.of("c", entry(9, NODES, "c"), "stranger", entry(9, NODES, "c"))))
                .isEmpty();
        assertThat(Recovery.of(Map.of("a", entry(7, NODES, "a", "b"), "c", entry(3, NODES, "a", "b", "c"))))
                .isEmpty();
    }
}
