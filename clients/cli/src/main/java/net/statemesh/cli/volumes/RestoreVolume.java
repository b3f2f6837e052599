// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.operation.restore.BackupSelection;
import net.statemesh.cli.operation.restore.VolumeRestore;
import net.statemesh.cli.operation.restore.Waiting;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.StoredCredentials;
import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.VolumeView;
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
            "  statemesh volumes restore earlier --backup db-data --at 2026-12-24",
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
                    "Name of the backup, or its beginning, such as 20261224 or 2026-12-24 (default: the newest verified backup).")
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
                description =
                        "Backup folder, written by this or any other zone, or the name of a volume that has backups.")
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
        ObjectNode claim = volumes.newClaim(deleted.name(), deleted.sizeBytes(), "");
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
        JsonNode claim = session.console().perform(restore(volumes).fromSnapshot(parts[0], parts[1]));
        if (wait.wanted()) {
            conclude(volumes, awaitEnd(volumes, claim));
        } else {
            reportVolume(volumes, name);
        }
    }

    private void fromBackup(ProjectVolumes volumes, String typed) {
        BackupSelection backup = typed.contains("/") ? inFolder(typed) : BackupSelection.ofVolume(volumes, typed, at);
        String url = backup.url();
        JsonNode claim = session.console()
                .perform(restore(volumes)
                        .fromBackup(
                                backup, resumeBackups ? VolumeRestore.Backups.RESUME : VolumeRestore.Backups.INHERIT));
        if (resumeBackups) {
            StoredCredentials.ofBackups(volumes)
                    .find(BackupAccess.keyOf(url))
                    .map(BackUpVolume::expiry)
                    .ifPresent(this::warn);
        }
        if (!wait.wanted()) {
            reportVolume(volumes, name);
            return;
        }
        VolumeView restored = awaitEnd(volumes, claim);
        volumes.forgetRestoreCredentials(name);
        conclude(volumes, restored);
        if (restored.backupUrl().isEmpty()) {
            session.console()
                    .progress("  " + name + " has no daily backups. To continue them: statemesh volumes backup " + name
                            + " --to " + url);
        }
    }

    private BackupSelection inFolder(String typed) {
        Map<String, String> variables = session.environment().variables();
        String url = BucketOptions.url("--backup", typed, variables);
        return new BackupSelection(url, at, original, stored -> bucket.access(url, variables, stored));
    }

    private VolumeRestore restore(ProjectVolumes volumes) {
        return new VolumeRestore(volumes, name, storageClass, new Waiting(wait.wanted(), wait.timeout()));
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
                    VolumeInfo.missingRanges(restored).stream()
                            .limit(MAX_RANGES_SHOWN)
                            .toList(),
                    List.of(
                            "statemesh volumes info " + name,
                            "find the affected files in a container: grep -rl " + RestoreStatus.LOST_DATA + " /PATH",
                            "restore an earlier backup under another name, with --at"));
        }
        reportVolume(volumes, name);
        session.console()
                .done("restored  " + name + "; to use it: statemesh apps deploy APP --volume " + name + ":/PATH");
    }
}
