// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.deletion.VolumeDeletion;
import net.statemesh.cli.operation.restore.Snapshots;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code volumes delete}. */
final class DeleteVolume extends VolumeVerb {
    @Parameters(paramLabel = "NAME", description = "Name or id of the volume.")
    private String name = "";

    @Option(names = "--snapshot", paramLabel = "SNAPSHOT", description = "Delete only this snapshot, permanently.")
    private @Nullable String snapshot;

    @Option(
            names = "--purge",
            description =
                    "Destroy the data and the encryption key now. Only a backup can restore the volume afterwards.")
    private boolean purge;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    DeleteVolume(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        if (snapshot != null) {
            deleteSnapshot(volumes, snapshot);
            return;
        }
        Operation<VolumeView> deletion = new VolumeDeletion(volumes).plan(name, purge);
        if (confirmation.given(session, deletion.plan())) {
            VolumeView volume = deletion.run(console);
            output.print(
                    console,
                    volume.name(),
                    () -> volume.document().put("phase", "Deleted").put("purged", purge));
        }
    }

    private void deleteSnapshot(ProjectVolumes volumes, String which) {
        Operation<String> deletion = new Snapshots(volumes).delete(name, which);
        if (confirmation.given(session, deletion.plan())) {
            deletion.run(session.console());
            output.print(
                    session.console(),
                    which,
                    () -> volumes.find(name).document().put("deletedSnapshot", which));
        }
    }
}
