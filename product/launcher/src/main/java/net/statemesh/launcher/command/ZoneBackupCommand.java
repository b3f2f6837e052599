// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.backup.BackupBucket;
import net.statemesh.launcher.backup.BackupManifest;
import net.statemesh.launcher.backup.BackupSchedule;
import net.statemesh.launcher.backup.ControlBackup;
import net.statemesh.launcher.backup.ZoneBackup;
import net.statemesh.launcher.control.ControlLock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.ZoneFolder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh zone backup FILE}. */
@Command(
        description = {
            "Write the state of a zone on this machine to an encrypted file. A local zone may be running or stopped; on a control machine, etcd must be running.",
            "The backup holds all API objects, including Secrets and volume keys, the zone's CAs and settings, its billing ledger, its images, and the keys of its chain.",
            "It does not hold the data in volumes (use 'statemesh volumes backup'), the chain's blocks and balances, or logs.",
            "A control machine can also write to a bucket, once or on a schedule. " + ZoneBucketOptions.HELP
        },
        footer = {
            "",
            "Examples:",
            "  sudo statemesh zone backup /srv/backups/zone.age --passphrase-file /root/passphrase",
            "  statemesh zone backup s3://backups/eu-1 --schedule @daily --keep 30"
        },
        mixinStandardHelpOptions = true)
public final class ZoneBackupCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The file to create, which must not exist yet, or the URL of a folder in a bucket.")
    private String location = "";

    @Option(
            names = "--schedule",
            paramLabel = "CRON",
            description = "Back up to the bucket now and on this schedule in UTC, such as '0 2 * * *' or @daily.")
    private @Nullable String schedule;

    @Option(
            names = "--keep",
            paramLabel = "N",
            description = "Number of verified backups that the schedule keeps (default: its current number, or "
                    + BackupSchedule.DEFAULT_KEEP + ").")
    private @Nullable Integer keep;

    @Option(names = "--status", description = "Show the schedule, and fail if its last backup failed or is overdue.")
    private boolean showsStatus;

    @Option(names = "--now", description = "Take a backup with the settings of the schedule.")
    private boolean runsNow;

    @Option(names = "--if-due", hidden = true, description = "Take a scheduled backup if it is this machine's turn.")
    private boolean runsIfDue;

    @Option(
            names = "--off",
            description = "Remove the schedule and its credentials. Existing backups stay in the bucket.")
    private boolean turnsOff;

    @Mixin
    private final ZoneBucketOptions bucket = new ZoneBucketOptions();

    @Option(names = "--no-images", description = "Leave out the images in the zone's registry.")
    private boolean withoutImages;

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    /** The result for {@code -o json}, also of {@code zone restore --verify}. */
    record Summary(
            String file,
            String zone,
            String createdAt,
            int format,
            List<String> volumeKeys,
            boolean images,
            boolean chain,
            boolean ledger) {
        static Summary of(Path file, BackupManifest backup) {
            return of(file.toAbsolutePath().toString(), backup);
        }

        static Summary of(String location, BackupManifest backup) {
            return new Summary(
                    location,
                    backup.zone(),
                    backup.createdAt(),
                    backup.format(),
                    backup.volumeKeys(),
                    backup.images(),
                    backup.chain(),
                    backup.ledger());
        }

        String text() {
            return file + " is a verified backup of zone " + zone + " as of " + createdAt + ".\n"
                    + "  Included:      API objects and Secrets, volume keys (" + volumeKeys.size()
                    + "), CAs, chain keys" + (chain ? ", the chain's blocks and balances" : "")
                    + (ledger ? ", the billing ledger" : "") + (images ? ", images" : "") + "\n"
                    + "  Not included:  " + (images ? "" : "images, ")
                    + "the data in volumes, " + (chain ? "" : "the chain's blocks and balances, ")
                    + (ledger ? "" : "a billing ledger, ") + "logs";
        }
    }

    public ZoneBackupCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        checkOptions();
        RootOnly.require(session, command, "only root can read the keys and the API store of a zone.");
        ZoneFolder folder = ZoneChoice.ofAnyKind(session);
        if (location.isEmpty() || schedule != null) {
            useSchedule(ControlMachine.read(folder));
        } else if (ZoneBucketOptions.isUrl(location)) {
            upload(ControlMachine.read(folder));
        } else {
            Path file = Path.of(location);
            print(Summary.of(
                    file, ControlMachine.isIn(folder) ? ofControlMachine(folder, file) : ofLocalZone(folder, file)));
            session.console().progress("Keep the file and its passphrase on another machine.");
        }
        return 0;
    }

    private void checkOptions() {
        require(
                Stream.of(!location.isEmpty(), showsStatus, runsNow, runsIfDue, turnsOff)
                                .filter(given -> given)
                                .count()
                        == 1,
                "give exactly one of FILE, a bucket's URL, --status, --now and --off.");
        require(
                ZoneBucketOptions.isUrl(location) || (schedule == null && !bucket.isGiven()),
                "--schedule, --ca-bundle and --addressing-style need a bucket's URL, such as s3://BUCKET/FOLDER.");
        require(keep == null || schedule != null, "--keep needs --schedule.");
        require(!withoutImages || !location.isEmpty(), "--no-images needs FILE or a bucket's URL.");
    }

    private static void require(boolean condition, String sentence) {
        if (!condition) {
            throw new StateMeshException(CliErrors.USAGE, sentence, "statemesh zone backup --help");
        }
    }

    private void useSchedule(ControlMachine machine) throws IOException {
        try (KubernetesClient administrator = machine.administrator()) {
            ScheduledBackups backups = new ScheduledBackups(
                    session, output, machine, new BackupSchedule(administrator, Clock.systemUTC()));
            if (schedule != null) {
                String url = ZoneBucketOptions.url(session.environment(), location);
                // New credentials must not shorten the history.
                int kept = keep != null
                        ? keep
                        : backups.schedule()
                                .settings()
                                .map(BackupSchedule.Settings::keep)
                                .orElse(BackupSchedule.DEFAULT_KEEP);
                backups.set(schedule, new BackupSchedule.Settings(url, kept, !withoutImages, access(url)));
            } else if (turnsOff) {
                backups.remove();
            } else if (showsStatus) {
                backups.show();
            } else {
                backups.run(runsIfDue).ifPresent(backup -> print(Summary.of(backup.url(), backup.manifest())));
            }
        } catch (KubernetesClientException e) {
            throw new StateMeshException(
                    ClusterErrors.UNREACHABLE,
                    "the API server cannot read or change the backup schedule.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("statemesh host status", "a single backup needs no API server: statemesh zone backup FILE"),
                    e);
        }
    }

    private void upload(ControlMachine machine) throws IOException {
        String url = ZoneBucketOptions.url(session.environment(), location);
        BackupAccess access = access(url);
        try (BackupBucket target = new BackupBucket(url, access);
                Closeable _ = ControlLock.take(machine.folder())) {
            ControlBackup.Uploaded backup = new ControlBackup(access.passphrase(), ControlOptions.plane(session))
                    .upload(machine, target, !withoutImages, false);
            print(Summary.of(backup.url(), backup.manifest()));
        }
    }

    private BackupAccess access(String url) {
        return bucket.access(session.environment(), url, passphrase.chosen(session.environment()));
    }

    private void print(Summary summary) {
        session.console()
                .result(output.format().isDocument() ? Documents.render(output.format(), summary) : summary.text());
    }

    private BackupManifest ofLocalZone(ZoneFolder folder, Path file) throws IOException {
        Engine.EMBEDDED.require(folder, "zone backup");
        ZoneBackup.check(folder, file);
        return new ZoneBackup(
                        passphrase.chosen(session.environment()),
                        Clock.systemUTC(),
                        line -> session.console().progress("  … " + line))
                .write(folder, file, !withoutImages);
    }

    private BackupManifest ofControlMachine(ZoneFolder folder, Path file) throws IOException {
        ControlBackup backup =
                new ControlBackup(passphrase.chosen(session.environment()), ControlOptions.plane(session));
        try (Closeable _ = ControlLock.take(folder)) {
            return backup.write(ControlMachine.read(folder), file, !withoutImages);
        }
    }
}
