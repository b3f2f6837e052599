// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.database.InheritedBackups;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.Archives;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Restores backups as a new database. The result of each operation is the stored Database, which is not ready yet.
 *
 * @param time as the user typed it, or null for the latest state
 * @param choices applies the user's sizes and settings to the spec, which has those of the source
 * @param timeout how long to wait until the zone has created the volume of a Redis database
 */
public record DatabaseRestore(
        ProjectDatabases databases,
        String name,
        @Nullable String time,
        Consumer<ObjectNode> choices,
        Duration timeout) {
    /** Restores a database of the project, which may have been deleted, or an archive with this name. */
    public Operation<DatabaseView> from(String source) {
        new DatabaseCreation(databases, name).requireFreeName();
        Optional<Instant> instant = instant();
        Optional<DatabaseView> live = databases.byName(source);
        ObjectNode spec = Json.object();
        live.ifPresent(database -> spec.put("size", database.size().toString())
                .put("cpu", database.spec().cpu().toString())
                .put("memory", database.spec().memory().toString()));
        if (live.filter(database -> database.spec().engine() == DatabaseEngine.REDIS)
                .isPresent()) {
            spec.putObject("backups")
                    .put("retentionDays", live.get().spec().backups().retentionDays());
            String url = databases.volumes().find(DatabaseNames.server(source)).backupUrl();
            if (url.isEmpty()) {
                throw Archives.none(live.get());
            }
            return redis(source, url, spec, instant);
        }
        String archive = new Archives(databases).find(source).name();
        String recorded = databases
                .api()
                .get(databases.secretPath(archive))
                .at("/metadata/annotations")
                .path(InheritedBackups.ANNOTATION)
                .asText();
        String folder = databases.volumes().zoneBackupFolders().get(archive);
        if (folder != null) {
            spec.set("backups", InheritedBackups.of(recorded, Json.object()).retain("retentionDays"));
            return redis(source, folder, spec, instant);
        }
        List<DatabaseStatus.Window> windows = live.flatMap(DatabaseView::backups)
                .map(DatabaseStatus.Backups::windows)
                .orElse(List.of());
        if (instant.isPresent() && !RestoreTime.isCovered(instant.get(), windows)) {
            throw notCovered(
                    instant.get(),
                    windows.stream()
                            .map(window -> window.from() + " to " + window.to())
                            .toList());
        }
        spec.putObject("restore").put("database", source);
        return postgres("'" + source + "'", spec, instant, recorded);
    }

    /** Restores the PostgreSQL archive in a folder, which another zone may have written. */
    public Operation<DatabaseView> from(DatabaseSpec.OwnBucket folder) {
        new DatabaseCreation(databases, name).requireFreeName();
        ObjectNode spec = Json.object();
        spec.putObject("restore").set("bucket", Json.tree(folder));
        return postgres("the archive in " + folder.url(), spec, instant(), "");
    }

    /** The zone completes the backup settings from {@code recorded}. The plan only describes them. */
    private Operation<DatabaseView> postgres(
            String source, ObjectNode spec, Optional<Instant> instant, String recorded) {
        instant.ifPresent(chosen -> spec.withObjectProperty("restore").put("time", chosen.toString()));
        choices.accept(spec);
        ObjectNode completed = spec.deepCopy();
        completed.withObjectProperty("backups").setAll(InheritedBackups.of(recorded, spec.path("backups")));
        DatabaseSpec checked = ProjectDatabases.validated(name, completed);
        OperationPlan.Builder plan = plan(source, checked)
                .changes(
                        time == null
                                ? "It gets the latest data of " + source + "."
                                : "It gets the data of " + source + " as of "
                                        + RestoreTime.describe(time, instant.orElseThrow()) + ".")
                .changes(DatabaseCreation.backups(checked));
        return new Operation<>(plan.build(), listener -> {
            instant.ifPresent(chosen -> listener.progress("  The time to restore is " + chosen + "."));
            return databases.create(name, spec);
        });
    }

    /** Restores the backup of the source's volume as the volume of the new database, which then adopts it. */
    private Operation<DatabaseView> redis(String source, String url, ObjectNode spec, Optional<Instant> instant) {
        ProjectVolumes volumes = databases.volumes();
        Optional<VolumeView> original = volumes.all().stream()
                .filter(volume -> volume.backupUrl().equals(url))
                .findFirst();
        List<String> known = original.map(VolumeView::backups).orElse(List.of());
        if (original.isPresent() && known.isEmpty()) {
            throw new StateMeshException(
                    DatabaseErrors.NOT_FOUND,
                    "The first backup of '" + source + "' is not complete yet.",
                    "statemesh databases backups " + source + " --now");
        }
        String backup = instant.map(
                        chosen -> RestoreTime.backupAt(chosen, known).orElseThrow(() -> notCovered(chosen, known)))
                .orElse("");
        choices.accept(spec.put("engine", DatabaseEngine.REDIS.word()).put("adoptVolume", true));
        DatabaseSpec checked = ProjectDatabases.validated(name, spec);
        // The zone gives the new database a bucket of its own.
        Optional<InheritedSchedule> schedule = original.filter(
                        _ -> checked.backups().enabled() && !volumes.isZoneFolder(url))
                .flatMap(volume -> InheritedSchedule.beside(volume, DatabaseNames.server(name)));
        Operation<JsonNode> volume = new VolumeRestore(
                        volumes, DatabaseNames.server(name), "", new Waiting(true, timeout))
                .fromBackup(BackupSelection.stored(url, backup), VolumeRestore.Backups.NONE);
        OperationPlan.Builder plan = plan("'" + source + "'", checked)
                .changes("It gets the data of " + (backup.isEmpty() ? "the newest backup" : "the backup " + backup)
                        + " of '" + source + "'.")
                .changes(schedule.map(inherited -> inherited.sentence(DatabaseNames.server(name)))
                        .orElseGet(() -> DatabaseCreation.backups(checked)));
        return new Operation<>(plan.build(), listener -> {
            volume.run(listener);
            try {
                schedule.ifPresent(inherited -> inherited.applyTo(volumes, DatabaseNames.server(name)));
                return databases.create(name, spec);
            } catch (StateMeshException e) {
                // After a transient failure, the database may exist.
                if (!ObjectStates.isPassing(e)) {
                    volumes.delete(volumes.find(DatabaseNames.server(name)), true);
                }
                throw e;
            }
        });
    }

    private OperationPlan.Builder plan(String source, DatabaseSpec spec) {
        OperationPlan.Builder plan = OperationPlan.asking("Restore " + source + " as '" + name + "'?")
                .stays("The source stays as it is, and no application uses the new database until you attach it.");
        new DatabaseCreation(databases, name).describe(plan, spec);
        return plan;
    }

    private Optional<Instant> instant() {
        return Optional.ofNullable(time).map(text -> RestoreTime.parse(text, Instant.now()));
    }

    private StateMeshException notCovered(Instant instant, List<String> covered) {
        return new StateMeshException(
                DatabaseErrors.INVALID,
                "The database '" + name + "' was not created. The backups do not cover " + instant + ".",
                covered,
                List.of(
                        covered.isEmpty()
                                ? "leave out the time to restore the newest backup"
                                : "choose a time that these backups cover"));
    }
}
