// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.Expenses;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.VolumeView;

/**
 * Restores a snapshot or a backup as a new volume. The result of each operation is the claim, whose volume is still
 * being filled.
 *
 * @param storageClass empty for that of the original
 */
public record VolumeRestore(ProjectVolumes volumes, String name, String storageClass, Waiting waiting) {
    /** What becomes of the backups of a volume that is restored from a folder. */
    public enum Backups {
        /** It gets the settings of the project's volume that writes to the folder, if there is one. */
        INHERIT,
        /** It writes to the same folder, as after the loss of a zone. */
        RESUME,
        /** Its owner schedules them. */
        NONE
    }

    public Operation<JsonNode> fromSnapshot(String volume, String snapshot) {
        VolumeView source = volumes.find(volume);
        if (!source.takenSnapshots().contains(snapshot)) {
            throw new StateMeshException(
                    VolumeErrors.UNKNOWN,
                    "The snapshot is '" + snapshot + "', but '" + volume + "' has the snapshots "
                            + source.takenSnapshots() + ".",
                    "statemesh volumes snapshot " + volume);
        }
        NewVolume fresh = NewVolume.ofSnapshot(volumes, name, source, snapshot, storageClass);
        Optional<InheritedSchedule> schedule = InheritedSchedule.beside(source, name);
        OperationPlan.Builder plan = plan("the snapshot '" + snapshot + "' of '" + source.name() + "'", schedule);
        new Expenses(volumes.api(), volumes.project()).plan(plan, List.of(), fresh.parts());
        return new Operation<>(plan.build(), listener -> {
            JsonNode claim = fresh.create();
            if (waiting.isWanted() || schedule.isPresent()) {
                NewVolume.awaitStart(volumes, claim, waiting.timeout(), listener);
            }
            schedule.ifPresent(inherited -> inherited.applyTo(volumes, name));
            return claim;
        });
    }

    /** The same request again follows a restore that is running, and can renew its credentials. */
    public Operation<JsonNode> fromBackup(BackupSelection backup, Backups backups) {
        String url = backup.url();
        List<VolumeView> all = volumes.all();
        Optional<VolumeView> writer =
                all.stream().filter(volume -> volume.backupUrl().equals(url)).findFirst();
        Optional<JsonNode> running = all.stream()
                .filter(volume -> volume.name().equals(name) && volume.isRestoring(backup.source(), backup.original()))
                .map(VolumeView::claim)
                .findFirst();
        Optional<NewVolume> fresh = running.isPresent() ? Optional.empty() : Optional.of(newVolume(backup));
        RestoreCredentials credentials = new RestoreCredentials(volumes, name, url);
        BackupAccess access = credentials.choose(backup, running.isPresent());
        Optional<InheritedSchedule> schedule = writer.filter(_ -> backups == Backups.INHERIT)
                .flatMap(source -> InheritedSchedule.beside(source, name));

        OperationPlan.Builder plan = plan(
                (backup.at().isEmpty() ? "the newest backup" : "the backup " + backup.at()) + " in " + url, schedule);
        if (backups == Backups.RESUME) {
            plan.changes("The volume '" + name + "' continues the daily backups in that folder.");
        }
        price(plan, writer);
        return new Operation<>(plan.build(), listener -> {
            credentials.lend(access);
            JsonNode claim = running.orElseGet(() -> create(fresh.orElseThrow()));
            if (waiting.isWanted() || backups == Backups.RESUME || schedule.isPresent()) {
                NewVolume.awaitStart(volumes, claim, waiting.timeout(), listener);
                credentials.keepIfFirst(access);
            }
            if (backups == Backups.RESUME) {
                volumes.scheduleBackups(name, url, null);
            }
            schedule.ifPresent(inherited -> inherited.applyTo(volumes, name));
            return claim;
        });
    }

    private OperationPlan.Builder plan(String source, Optional<InheritedSchedule> schedule) {
        OperationPlan.Builder plan = OperationPlan.asking("Restore " + source + "?")
                .changes("The new volume '" + name + "' gets the data of " + source + ".")
                .stays("The source stays as it is, and no application uses the new volume until you attach it.");
        schedule.ifPresent(inherited -> plan.changes(inherited.sentence(name)));
        return plan;
    }

    /** The backup may be smaller than its volume is now, so only the zone can check the quota. */
    private void price(OperationPlan.Builder plan, Optional<VolumeView> original) {
        if (original.isEmpty()) {
            plan.costs("The volume is charged with the size of the backup.");
            return;
        }
        CostEstimate estimate = new CostEstimate(volumes.api(), volumes.project());
        NewVolume.parts(name, original.get().sizeBytes())
                .forEach(part -> estimate.line(part).ifPresent(plan::costs));
    }

    private NewVolume newVolume(BackupSelection backup) {
        NewVolume volume = NewVolume.of(volumes, name, backup.source(), 0, storageClass);
        if (!backup.original().isEmpty()) {
            volume.claim().withObject("/metadata/annotations").put(VolumeNames.SOURCE_VOLUME, backup.original());
        }
        return volume;
    }

    private JsonNode create(NewVolume volume) {
        try {
            return volume.create();
        } catch (StateMeshException e) {
            volumes.forgetRestoreCredentials(name);
            throw e;
        }
    }
}
