// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.source;

import java.io.IOException;
import java.util.Optional;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.wire.Transport;

/** The controller's access to the zone's storage services. */
public record Storage(Transport transport, CatalogClient catalog, FillServer fills) {
    public Optional<VolumeState> find(String volume) throws IOException, InterruptedException {
        return catalog.insist(new Question.LookUp(volume)).find(volume);
    }

    /** Empty unless the volume has this snapshot, and it was taken. */
    public Optional<SnapshotSource> snapshot(String volume, String name, String key)
            throws IOException, InterruptedException {
        Optional<VolumeState> state = find(volume);
        Optional<VolumeState.Snapshot> taken =
                state.flatMap(found -> found.snapshots().named(name)).filter(VolumeState.Snapshot::wasTaken);
        return taken.isEmpty()
                ? Optional.empty()
                : Optional.of(new SnapshotSource(transport, catalog, state.orElseThrow(), taken.get(), key));
    }
}
