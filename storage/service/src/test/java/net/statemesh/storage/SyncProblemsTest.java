// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.HeadStatus;
import net.statemesh.storage.catalog.NodeReport;
import net.statemesh.storage.wire.Json;
import org.junit.jupiter.api.Test;

class SyncProblemsTest {
    private static VolumeState volume(List<String> leaving, Map<String, Long> inSync) {
        return new VolumeState(
                "v",
                1,
                1,
                "",
                false,
                0,
                new VolumeState.Term(1, "a", 1, 1, 1),
                new VolumeState.Copies(3, false, List.of("a", "b", "c"), leaving, inSync),
                new VolumeState.Snapshots(0, List.of()),
                "");
    }

    @Test
    void localReplicaThatIsBehindIsAProblemUnlessItIsLeaving() {
        Map<String, Long> others = Map.of("b", 1L, "c", 1L);

        assertThat(SyncProblems.of("a", List.of(volume(List.of(), others)), Map.of(), Set.of()))
                .containsExactly("the replica of v on a is not in sync");
        assertThat(SyncProblems.of("a", List.of(volume(List.of("a"), others)), Map.of(), Set.of()))
                .isEmpty();
        assertThat(SyncProblems.of("b", List.of(volume(List.of(), others)), Map.of(), Set.of()))
                .isEmpty();
    }

    @Test
    void primaryKnowsOfALostReplicaBeforeTheCatalog() {
        HeadStatus primary = new HeadStatus(1, true, false, List.of("c"), 40, Map.of("b", "timeout"));

        assertThat(SyncProblems.of("a", List.of(), Map.of("v", primary), Set.of("v")))
                .containsExactly(
                        "the replica of v on b is not in sync",
                        "the replica of v on c is not in sync",
                        "v does not serve requests");
    }

    @Test
    void mountedVolumeWithoutAPrimaryIsAProblem() {
        assertThat(SyncProblems.of("a", List.of(), Map.of(), Set.of("v"))).containsExactly("v does not serve requests");
    }

    @Test
    void reportOfAnEarlierVersionHasNoFailedMounts() {
        String earlier = """
                {"address":"a:1","freeBytes":1,"syncMicros":1,"copies":{},"failing":[],"heads":{},"filesBytes":{},"emptyLog":false}""";

        assertThat(Json.read(earlier.getBytes(StandardCharsets.UTF_8), NodeReport.class)
                        .failedMounts())
                .isEmpty();
    }
}
