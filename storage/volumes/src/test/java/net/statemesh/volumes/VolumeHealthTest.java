// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.block.catalog.CopyPlacement;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.HeadStatus;
import net.statemesh.storage.catalog.NodeReport;
import net.statemesh.storage.catalog.View;
import org.junit.jupiter.api.Test;

class VolumeHealthTest {
    private static final VolumeState VOLUME = new VolumeState(
            "v",
            1,
            1L << 30,
            "",
            false,
            0,
            new VolumeState.Term(1, "a", 1, 1, 1),
            new VolumeState.Copies(2, false, List.of("a", "b"), List.of(), Map.of("a", 1L, "b", 2L)),
            new VolumeState.Snapshots(0, List.of()),
            "");
    private static final Map<String, String> FAILED = Map.of("v", "its block device is disconnected");

    private static VolumeStatus status(Map<String, String> failedOnUser, Map<String, String> failedElsewhere) {
        HeadStatus primary = new HeadStatus(1, true, true, List.of(), 0, Map.of());
        Map<String, NodeReport> reports = Map.of(
                "a", new NodeReport("a", 1, 1, Map.of(), Set.of(), Map.of("v", primary), Map.of(), false, failedOnUser),
                "b", new NodeReport("b", 1, 1, Map.of(), Set.of(), Map.of(), Map.of(), false, failedElsewhere));
        View zone = new View(1, List.of(VOLUME), Map.of(), List.of(), List.of(), reports);
        return new VolumeHealth(VOLUME, zone, new CopyPlacement(List.of(), List.of(VOLUME)))
                .status("data", "", "", "", null);
    }

    @Test
    void failedMountMakesAVolumeUnavailableAlthoughAllReplicasAreInSync() {
        VolumeStatus status = status(FAILED, Map.of());

        assertThat(status.phase()).isEqualTo(VolumeStatus.Phase.UNAVAILABLE);
        assertThat(status.message()).contains("its mount on a has failed because its block device is disconnected");
    }

    @Test
    void failedMountOnAFormerUserDoesNotCount() {
        assertThat(status(Map.of(), FAILED).phase()).isEqualTo(VolumeStatus.Phase.HEALTHY);
    }
}
