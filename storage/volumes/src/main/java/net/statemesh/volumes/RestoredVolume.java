// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.machine.DnsNames;

/**
 * Brings a Volume that came from a zone backup up to date with the catalog. Its list of snapshots is older than the
 * data, and reconciling it as it is would delete every snapshot that was taken after the backup.
 */
public final class RestoredVolume {
    /** Set by a restore on every Volume, with the time of the restore. */
    public static final String ANNOTATION = ApiGroup.GROUP + "/restored-at";

    private RestoredVolume() {}

    /** The object to write before the volume is reconciled; empty if it was not restored, or is up to date already. */
    static Optional<Volume> updated(Volume volume, VolumeState state) {
        Map<String, String> annotations = volume.getMetadata().getAnnotations();
        if (annotations == null || !annotations.containsKey(ANNOTATION)) {
            return Optional.empty();
        }
        List<String> snapshots = state.snapshots().all().stream()
                .map(VolumeState.Snapshot::name)
                .filter(DnsNames::isLabel)
                .toList();
        Volume updated = new Volume();
        updated.setMetadata(
                volume.getMetadata().edit().removeFromAnnotations(ANNOTATION).build());
        updated.setSpec(new VolumeSpec(
                snapshots, volume.getSpec().backup(), volume.getSpec().purge()));
        updated.setStatus(volume.getStatus());
        return Optional.of(updated);
    }
}
