// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import java.util.List;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.restore.Snapshots;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeErrors;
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
        VolumeView volume = volumes.find(name);
        if (!volume.isDeleted()) {
            requireUnused(volumes, volume);
        }
        String consequence = purge || !volume.isOwn()
                ? " permanently?"
                : "? It can be restored for " + VolumeNames.KEPT.toDays() + " days.";
        if (confirmation.given(
                session,
                "Delete the volume '" + volume.name() + "' (" + Sizes.binary(volume.sizeBytes()) + ")" + consequence)) {
            console.done(volumes.delete(volume, purge));
            output.print(
                    console,
                    volume.name(),
                    () -> volume.document().put("phase", "Deleted").put("purged", purge));
        }
    }

    private void requireUnused(ProjectVolumes volumes, VolumeView volume) {
        List<Dependent> users = volumes.dependents(volume.name());
        if (users.isEmpty()) {
            return;
        }
        Dependent user = users.getFirst();
        throw new StateMeshException(
                VolumeErrors.IN_USE,
                "The " + user.kind().word() + " '" + user.name() + "' uses the volume '" + name + "'.",
                users.size() == 1 ? List.of() : List.of(Dependent.summary(users)),
                hints(volumes, user));
    }

    private static List<String> hints(ProjectVolumes volumes, Dependent user) {
        if (user.kind() == Dependent.Kind.FILE_SYSTEM) {
            return List.of("statemesh files delete " + user.name());
        }
        if (user.kind() != Dependent.Kind.APPLICATION) {
            return List.of("delete that " + user.kind().word() + ", or the workload that owns it");
        }
        return volumes.api()
                .find(ApiPaths.application(volumes.project(), user.name()))
                .flatMap(ManagedApplications::removal)
                .orElseGet(() -> List.of(
                        "statemesh apps deploy " + user.name() + " --unmount PATH",
                        "statemesh apps delete " + user.name() + " --volumes"));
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
