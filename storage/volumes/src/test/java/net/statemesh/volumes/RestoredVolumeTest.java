// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;
import java.util.Map;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.block.catalog.VolumeState;
import org.junit.jupiter.api.Test;

class RestoredVolumeTest {
    private static final VolumeState STATE = new VolumeState(
            "v",
            1,
            1,
            "",
            false,
            0,
            new VolumeState.Term(1, "a", 1, 1, 1),
            new VolumeState.Copies(2, false, List.of(), List.of(), Map.of()),
            new VolumeState.Snapshots(
                    3, List.of(new VolumeState.Snapshot(2, "kept", 1, 1), new VolumeState.Snapshot(3, "newer", 1, 1))),
            "");

    @Test
    void restoredVolumeTakesItsSnapshotsFromTheCatalogOnce() {
        VolumeSpec.Backup schedule = new VolumeSpec.Backup("https://example.net/bucket/db", 7, "");
        Volume volume = new Volume();
        volume.setMetadata(new ObjectMetaBuilder()
                .withName("v")
                .addToAnnotations(RestoredVolume.ANNOTATION, "2026-01-01T00:00:00Z")
                .build());
        volume.setSpec(new VolumeSpec(List.of("deleted-since", "kept"), schedule, false));

        Volume updated = RestoredVolume.updated(volume, STATE).orElseThrow();

        assertThat(updated.getSpec()).isEqualTo(new VolumeSpec(List.of("kept", "newer"), schedule, false));
        assertThat(RestoredVolume.updated(updated, STATE)).isEmpty();
    }
}
