// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import java.util.List;
import java.util.Optional;
import net.statemesh.api.Quantities;
import net.statemesh.api.dependents.BucketFolder;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;

/** Deletes a volume, or destroys one that is already deleted. */
public record VolumeDeletion(ProjectVolumes volumes) {
    /** With {@code purge}, the data and the key are destroyed now. */
    public Operation<VolumeView> plan(String nameOrId, boolean purge) {
        VolumeView volume = volumes.find(nameOrId);
        if (!volume.isDeleted()) {
            volumes.api().checkDeletion(volumes.claimPath(volume.name()));
        }
        OperationPlan.Builder plan = OperationPlan.asking(
                "Delete the volume '" + volume.name() + "'" + (isKept(volume, purge) ? "?" : " permanently?"));
        describe(volume, purge, plan);
        if (!volume.isDeleted()) {
            new Charges(volumes.api(), volumes.project()).endFor(Charges.partsOf(volume), plan);
        }
        return new Operation<>(plan.build(), listener -> {
            listener.done(volumes.delete(volume, purge));
            return volume;
        });
    }

    void describe(VolumeView volume, boolean purge, OperationPlan.Builder plan) {
        String subject = "The volume '" + volume.name() + "' (" + Quantities.ofBytes(volume.sizeBytes()) + ")";
        List<String> snapshots = volume.wantedSnapshots();
        String with = snapshots.isEmpty() ? "" : " with its " + Sentences.named("snapshot", snapshots);
        plan.changes(
                isKept(volume, purge)
                        ? subject + " is deleted" + with + ". It " + Sentences.RECOVERABLE + "."
                        : subject + " is erased" + with + ". This cannot be undone.");
        String folder = volume.volume().at("/spec/backup/url").asText();
        if (folder.isEmpty()) {
            return;
        }
        Optional<String> bucket = ProjectDependents.visible(volumes.api(), volumes.project())
                .folder(folder)
                .filter(BucketFolder::isInProject)
                .map(inProject -> "bucket '" + inProject.bucket() + "'");
        plan.stays("The backups of '" + volume.name() + "' stay in "
                + bucket.map("the "::concat).orElse(folder) + ", but no new ones are made.");
        bucket.ifPresent(name -> new Charges(volumes.api(), volumes.project())
                .continueFor("The " + name, List.of(StorePart.OBJECT_SERVER), plan));
    }

    /** Deletes a volume whose user has just been deleted, so that it can be brought back. */
    void deleteReleased(VolumeView volume, DeployListener listener) {
        Removals.awaitUnused(volumes.api(), volumes.claimPath(volume.name()));
        listener.done(volumes.delete(volume, false));
    }

    private static boolean isKept(VolumeView volume, boolean purge) {
        return volume.isOwn() && !purge;
    }
}
