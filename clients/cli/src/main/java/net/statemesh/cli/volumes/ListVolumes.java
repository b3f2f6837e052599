// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import java.time.Instant;
import java.util.List;
import net.statemesh.cli.Session;
import net.statemesh.cli.deleted.DeletedStoreView;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;

/** {@code volumes list}. */
final class ListVolumes extends VolumeVerb {
    ListVolumes(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        Instant now = Instant.now();
        new Listing<VolumeView>(
                        List.of(
                                Column.of("NAME", VolumeView::name),
                                Column.of("PHASE", VolumeView::phase),
                                Column.of("SIZE", volume -> Sizes.binary(volume.sizeBytes())),
                                Column.of("REPLICAS", VolumeView::copies),
                                Column.of(
                                        "USED ON",
                                        volume -> volume.text("/usedOn").isEmpty() ? "-" : volume.text("/usedOn")),
                                Column.of(
                                        "SNAPSHOTS",
                                        volume -> Integer.toString(
                                                volume.takenSnapshots().size())),
                                Column.of(
                                        "BACKUP VERIFIED",
                                        volume -> volume.provenAt().isEmpty()
                                                ? "-"
                                                : Ages.since(volume.provenAt(), now) + " ago"),
                                Column.of("AGE", volume -> Ages.since(volume.created(), now)),
                                Column.of("ERASED", ListVolumes::erasure),
                                Column.wide("ID", VolumeView::id)),
                        VolumeView::name,
                        VolumeView::document)
                .print(
                        volumes.all(),
                        output.format(),
                        console,
                        "No volumes. Next: statemesh apps deploy NAME --volume data:/data:10Gi");
    }

    /** A deleted volume keeps its replicas, and their disk space, until it is erased. */
    private static String erasure(VolumeView volume) {
        String deletedAt = volume.text("/deletedAt");
        if (deletedAt.isEmpty()) {
            return "-";
        }
        return volume.volume().at("/spec/purge").asBoolean() ? "now" : DeletedStoreView.volumeErasure(deletedAt);
    }
}
