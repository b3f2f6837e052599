// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.StoredCredentials;
import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.VolumeView;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code volumes backup}. New settings and credentials are stored first. They are undone only if the URL or the
 * credentials changed and the command sees the backup fail.
 */
@Command(
        description = BucketOptions.HELP,
        footer = {
            "",
            "Examples:",
            "  statemesh volumes backup db-data --to s3://backups/db --keep 14",
            "  statemesh volumes backup db-data --off"
        })
final class BackUpVolume extends VolumeVerb {
    private static final int MAX_KEPT = 1000;

    @Parameters(paramLabel = "NAME", description = "Name of the volume.")
    private String name = "";

    @Option(
            names = "--to",
            paramLabel = "URL",
            description =
                    "Backup folder: s3://BUCKET/FOLDER or https://HOST/BUCKET/FOLDER (default: the volume's current folder).")
    private @Nullable String to;

    @Option(names = "--keep", paramLabel = "N", description = "Number of verified backups to keep (default: 7).")
    private @Nullable Integer keep;

    @Option(names = "--off", description = "Stop the daily backups. Existing backups stay in the bucket.")
    private boolean off;

    @Mixin
    private final BucketOptions bucket = new BucketOptions();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    BackUpVolume(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        if (keep != null && (keep < 1 || keep > MAX_KEPT)) {
            throw new StateMeshException(
                    CliErrors.USAGE, "--keep is " + keep + ": it must be from 1 to " + MAX_KEPT + ".");
        }
        if (off) {
            volumes.changeSpec(name, (_, spec) -> spec.putNull("backup"));
            console.done("stopped the daily backups of " + name);
        } else {
            backUp(volumes, console, volumes.findOwn(name));
        }
        reportVolume(volumes, name);
    }

    private void backUp(ProjectVolumes volumes, Console console, VolumeView before) {
        Map<String, String> variables = session.environment().variables();
        JsonNode earlier = before.volume().at("/spec/backup");
        if (to == null && !earlier.has("url")) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The volume '" + name + "' has no backup folder yet.",
                    "statemesh volumes backup " + name + " --to "
                            + before.restoredFromUrl().orElse("s3://BUCKET/FOLDER"));
        }
        String url = to != null
                ? BucketOptions.url("--to", to, variables)
                : earlier.path("url").asText();
        StoredCredentials credentials = StoredCredentials.ofBackups(volumes);
        String key = BackupAccess.keyOf(url);
        Optional<BackupAccess> stored = credentials.find(key);
        BackupAccess access =
                stored.filter(_ -> volumes.isZoneFolder(url)).orElseGet(() -> bucket.access(url, variables, stored));
        boolean areNew = !stored.equals(Optional.of(access));
        if (areNew) {
            credentials.put(key, access);
            console.progress("  using new credentials for " + url + " (access key " + access.accessKey() + ")");
        }
        warn(expiry(access));
        String nonce = volumes.scheduleBackups(name, url, keep);
        if (!wait.wanted()) {
            return;
        }
        console.progress("backing up " + name + " to " + url);
        VolumeView after = transferWatch(volumes, wait)
                .await(
                        before.claim(),
                        "backed up",
                        BackUpVolume::step,
                        volume -> volume.text("/backup/nonce").equals(nonce));
        if (after.text("/backup/failure").isEmpty()) {
            console.done("backed up and verified " + name + "; uploaded "
                    + Sizes.binary(after.status().at("/backup/sentBytes").asLong()) + ". The backup repeats every day");
            warn(after.text("/backup/warning"));
            return;
        }
        // A mistyped key or URL must not end backups that worked.
        if (areNew) {
            stored.ifPresentOrElse(old -> credentials.put(key, old), () -> credentials.removeIf(key::equals));
        }
        boolean isUndone = areNew || !earlier.path("url").asText().equals(url);
        if (isUndone) {
            volumes.changeSpec(
                    name, (_, spec) -> spec.set("backup", earlier.isMissingNode() ? spec.nullNode() : earlier));
        }
        throw failure(after, url, isUndone);
    }

    private StateMeshException failure(VolumeView after, String url, boolean isUndone) {
        return new StateMeshException(
                VolumeErrors.REFUSED,
                "The backup of '" + name + "' failed: " + after.text("/backup/failure") + ". "
                        + (isUndone
                                ? "The backup settings and the stored credentials are unchanged."
                                : "The zone tries again every 15 minutes."),
                "statemesh volumes backup " + name + " --to " + url);
    }

    /** A warning if these credentials cannot last, or nothing. */
    static String expiry(BackupAccess access) {
        return access.sessionToken().isEmpty()
                ? ""
                : "the access key is temporary, so daily backups will fail when AWS_SESSION_TOKEN expires."
                        + " Run statemesh volumes backup with new credentials before then";
    }

    private static Optional<TransferWatch.Step> step(VolumeView volume) {
        return Optional.ofNullable(volume.status().get("backupProgress"))
                .map(progress -> new TransferWatch.Step(
                        progress.path("stage").asText(),
                        progress.path("doneBytes").asLong(),
                        progress.path("totalBytes").asLong(),
                        ""))
                .or(() -> TransferWatch.Step.ofRestore(volume));
    }
}
