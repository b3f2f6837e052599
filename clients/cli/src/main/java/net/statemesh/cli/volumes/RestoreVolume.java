// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.StoredCredentials;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code volumes restore}. It never overwrites a volume, and never replaces the credentials that backups use. */
@Command(
        description = BucketOptions.HELP,
        footer = {
            "",
            "Examples:",
            "  statemesh volumes restore db-data",
            "  statemesh volumes restore old --snapshot db-data/before-upgrade",
            "  statemesh volumes restore db-data --backup s3://backups/db --resume-backups"
        })
final class RestoreVolume extends VolumeVerb {
    private static final int MAX_RANGES_SHOWN = 10;
    private static final int MAX_NAMESAKES_SHOWN = 20;

    @Parameters(
            paramLabel = "NAME",
            description = "Name of the new volume. Without --snapshot or --backup, the name or id of a deleted volume.")
    private String name = "";

    @ArgGroup
    private From from = new From();

    @Option(
            names = "--at",
            paramLabel = "BACKUP",
            description =
                    "Name of the backup, or its beginning, such as 20261224 (default: the newest verified backup).")
    private String at = "";

    @Option(
            names = "--volume",
            paramLabel = "VOLUME",
            description = "Name or id of the volume that was backed up, if the folder has backups of several.")
    private String original = "";

    @Option(
            names = "--class",
            paramLabel = "CLASS",
            description = "Storage class of the new volume (default: the class of the original).")
    private String storageClass = "";

    @Option(
            names = "--resume-backups",
            description = "Continue the daily backups to the same folder. Use this after a disaster, not for a drill.")
    private boolean resumeBackups;

    @Mixin
    private final BucketOptions bucket = new BucketOptions();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    private static final class From {
        @Option(
                names = "--snapshot",
                paramLabel = "VOLUME/SNAPSHOT",
                description = "Snapshot to restore. Its volume may be a deleted one.")
        @Nullable
        String snapshot;

        @Option(
                names = "--backup",
                paramLabel = "URL",
                description = "Backup folder, written by this or any other zone.")
        @Nullable
        String backup;
    }

    RestoreVolume(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        if (from.backup != null) {
            fromBackup(volumes, from.backup);
            return;
        }
        if (!at.isEmpty() || !original.isEmpty() || resumeBackups || bucket.isGiven()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--at, --volume, --resume-backups, --ca-bundle and --addressing-style require --backup URL.");
        }
        if (from.snapshot != null) {
            fromSnapshot(volumes, from.snapshot);
        } else {
            undelete(volumes);
        }
    }

    private void undelete(ProjectVolumes volumes) {
        if (!storageClass.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE, "--class requires --snapshot or --backup: a deleted volume keeps its class.");
        }
        VolumeView deleted = volumes.find(name);
        requireFreeName(volumes, deleted);
        List<VolumeView> others = volumes.deletedNamesakes(deleted);
        ObjectNode claim = claim(volumes, deleted.name(), deleted.sizeBytes(), "");
        claim.withObject("/spec").put("volumeName", deleted.id());
        JsonNode made = volumes.api().create(ApiPaths.claims(volumes.project()), claim);
        if (!others.isEmpty()) {
            Console console = session.console();
            console.progress("restoring " + deleted.name() + " from " + identity(deleted));
            others.stream()
                    .limit(MAX_NAMESAKES_SHOWN)
                    .forEach(other -> console.progress("  not restored: " + identity(other)));
            console.progress("  To restore one of those instead: statemesh volumes delete " + deleted.name()
                    + ", and then statemesh volumes restore ID");
        }
        if (wait.wanted()) {
            volumes.await(
                    made,
                    wait.timeout(),
                    "restored",
                    volume -> volume.text("/deletedAt").isEmpty());
            session.console().done("restored  " + deleted.name());
        }
        reportVolume(volumes, deleted.name());
    }

    /** A deleted volume returns only under its own name. */
    private static void requireFreeName(ProjectVolumes volumes, VolumeView chosen) {
        VolumeView live = volumes.find(chosen.name());
        if (live.isDeleted()) {
            return;
        }
        List<VolumeView> deleted = chosen.isDeleted() ? List.of(chosen) : volumes.deletedNamesakes(live);
        throw new StateMeshException(
                VolumeErrors.IN_USE,
                "The volume '" + live.name() + "' already exists, and a restore never overwrites a volume.",
                deleted.stream()
                        .limit(MAX_NAMESAKES_SHOWN)
                        .map(volume -> "an earlier volume of that name is " + identity(volume))
                        .toList(),
                deleted.isEmpty()
                        ? List.of("statemesh volumes list")
                        : List.of("statemesh volumes delete " + live.name() + ", and then statemesh volumes restore "
                                + (deleted.size() == 1 ? deleted.getFirst().id() : "ID")));
    }

    private static String identity(VolumeView deleted) {
        String time = deleted.text("/deletedAt");
        return deleted.id() + ", deleted " + (time.isEmpty() ? "just now" : "at " + time);
    }

    private void fromSnapshot(ProjectVolumes volumes, String typed) {
        String[] parts = (typed + "/").split("/", -1);
        VolumeView source = volumes.find(parts[0]);
        if (!source.takenSnapshots().contains(parts[1])) {
            throw new StateMeshException(
                    VolumeErrors.UNKNOWN,
                    "--snapshot is '" + typed + "', but '" + parts[0] + "' has the snapshots " + source.takenSnapshots()
                            + ".",
                    "statemesh volumes snapshot " + parts[0]);
        }
        ObjectNode claim = claim(
                volumes,
                label("NAME", name),
                VolumeNames.MIN_BYTES,
                storageClass.isEmpty() ? source.storageClass() : storageClass);
        claim.withObject("/metadata/annotations").put(VolumeNames.SOURCE, source.id() + "#" + parts[1]);
        JsonNode made = volumes.api().create(ApiPaths.claims(volumes.project()), claim);
        if (!wait.wanted()) {
            reportVolume(volumes, name);
            return;
        }
        awaitStart(volumes, made);
        conclude(volumes, awaitEnd(volumes, made));
    }

    private void fromBackup(ProjectVolumes volumes, String typed) {
        Map<String, String> variables = session.environment().variables();
        String url = BucketOptions.url("--backup", typed, variables);
        String source = url + "#" + at;
        List<VolumeView> all = volumes.all();
        // The same command again follows a restore that is running, and can renew its credentials.
        Optional<JsonNode> running = all.stream()
                .filter(volume -> volume.name().equals(name) && volume.isRestoring(source, original))
                .map(VolumeView::claim)
                .findFirst();
        Optional<ObjectNode> fresh = running.isPresent() ? Optional.empty() : Optional.of(backupClaim(volumes, source));
        StoredCredentials backups = StoredCredentials.ofBackups(volumes);
        StoredCredentials restores = StoredCredentials.ofRestores(volumes);
        String key = BackupAccess.restoreKeyOf(name, url);
        Optional<BackupAccess> stored = backups.find(BackupAccess.keyOf(url));
        BackupAccess access = bucket.access(
                url, variables, running.flatMap(_ -> restores.find(key)).or(() -> stored));
        Set<String> finished = finishedRestores(all);
        boolean isStored = stored.equals(Optional.of(access));
        restores.removeIf(other -> other.equals(key) ? isStored : finished.contains(other));
        if (!isStored) {
            restores.put(key, access);
        }
        JsonNode claim = running.orElseGet(() -> create(volumes, fresh.orElseThrow()));
        if (wait.wanted() || resumeBackups) {
            awaitStart(volumes, claim);
            // The credentials have now opened the folder.
            if (backups.find(BackupAccess.keyOf(url)).isEmpty()) {
                backups.put(BackupAccess.keyOf(url), access);
            }
        }
        if (resumeBackups) {
            BackUpVolume.schedule(volumes, name, url, null);
            warn(BackUpVolume.expiry(stored.orElse(access)));
        }
        if (!wait.wanted()) {
            reportVolume(volumes, name);
            return;
        }
        VolumeView restored = awaitEnd(volumes, claim);
        restores.removeIf(key::equals);
        conclude(volumes, restored);
        session.console()
                .progress(
                        restored.volume().at("/spec/backup").has("url")
                                ? "  daily backups continue to " + url
                                : "  " + name + " has no daily backups. To continue them: statemesh volumes backup "
                                        + name + " --to " + url);
    }

    private JsonNode create(ProjectVolumes volumes, ObjectNode claim) {
        try {
            return volumes.api().create(ApiPaths.claims(volumes.project()), claim);
        } catch (StateMeshException e) {
            volumes.forgetRestoreCredentials(name);
            throw e;
        }
    }

    /** Returns the credential keys of completed restores, which remain if no command waited for the end. */
    private static Set<String> finishedRestores(List<VolumeView> all) {
        return all.stream()
                .filter(volume -> !volume.isDeleted()
                        && !volume.text("/restore/completedAt").isEmpty())
                .flatMap(volume ->
                        volume.restoredFromUrl().map(url -> BackupAccess.restoreKeyOf(volume.name(), url)).stream())
                .collect(Collectors.toSet());
    }

    private ObjectNode backupClaim(ProjectVolumes volumes, String source) {
        ObjectNode claim = claim(volumes, label("NAME", name), VolumeNames.MIN_BYTES, storageClass);
        ObjectNode annotations = claim.withObject("/metadata/annotations").put(VolumeNames.SOURCE, source);
        if (!original.isEmpty()) {
            annotations.put(VolumeNames.SOURCE_VOLUME, original);
        }
        return claim;
    }

    /** Purges the new volume if the zone refuses the restore. After a timeout, it stays. */
    private void awaitStart(ProjectVolumes volumes, JsonNode claim) {
        List<String> suspicion = storageClass.isEmpty()
                ? List.of()
                : List.of("check that '" + storageClass + "' is one of StateMesh's storage classes");
        VolumeView started = volumes.watch(
                        claim,
                        wait.timeout(),
                        volume -> !volume.phase().equals("Pending")
                                || !volume.trouble().isEmpty())
                .orElseThrow(() -> ProjectVolumes.timedOut(claim, wait.timeout(), "created", suspicion));
        if (started.phase().equals("Pending")) {
            volumes.delete(started, true);
            throw new StateMeshException(
                    VolumeErrors.REFUSED, "'" + name + "' cannot be restored: " + started.trouble() + ".");
        }
        session.console()
                .progress("restoring " + name + " from "
                        + started.text("/restore/source").replaceFirst(".*#", "")
                        + "; applications can already use it");
        warn(started.text("/restore/warning"));
    }

    private VolumeView awaitEnd(ProjectVolumes volumes, JsonNode claim) {
        VolumeView ended = transferWatch(volumes, wait)
                .await(
                        claim,
                        "restored",
                        TransferWatch.Step::ofRestore,
                        volume -> volume.text("/source").isEmpty()
                                || !volume.text("/deletedAt").isEmpty());
        if (!ended.text("/deletedAt").isEmpty()) {
            throw new StateMeshException(
                    VolumeErrors.UNKNOWN, "The volume '" + name + "' was deleted during the restore.");
        }
        return ended;
    }

    private void conclude(ProjectVolumes volumes, VolumeView restored) {
        long missingBytes = restored.status().at("/restore/missingBytes").asLong();
        if (missingBytes > 0) {
            throw new StateMeshException(
                    VolumeErrors.INCOMPLETE,
                    "The volume '" + name + "' was restored except for " + Sizes.binary(missingBytes)
                            + ", because objects of the backup are missing or corrupt.",
                    VolumeInfo.missingRanges(restored).stream().limit(MAX_RANGES_SHOWN).toList(),
                    List.of(
                            "statemesh volumes info " + name,
                            "find the affected files in a container: grep -rl " + RestoreStatus.LOST_DATA + " /PATH",
                            "restore an earlier backup under another name, with --at"));
        }
        reportVolume(volumes, name);
        session.console()
                .done("restored  " + name + "; to use it: statemesh apps deploy APP --volume " + name + ":/PATH");
    }

    static ObjectNode claim(ProjectVolumes volumes, String name, long bytes, String storageClass) {
        if (volumes.all().stream()
                .anyMatch(volume -> !volume.isDeleted() && volume.name().equals(name))) {
            throw new StateMeshException(
                    VolumeErrors.IN_USE,
                    "The volume '" + name + "' already exists, and a restore never overwrites a volume.",
                    "restore under another name",
                    "statemesh volumes delete " + name);
        }
        ObjectNode claim = TokenAccounts.object("v1", "PersistentVolumeClaim", name);
        claim.withArray("/spec/accessModes").add("ReadWriteOnce");
        claim.withObject("/spec/resources/requests")
                .put("storage", Quantities.ofBytes(bytes).toString());
        if (!storageClass.isEmpty()) {
            claim.withObject("/spec").put("storageClassName", storageClass);
        }
        return claim;
    }
}
