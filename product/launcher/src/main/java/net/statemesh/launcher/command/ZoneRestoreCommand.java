// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.output.Table;
import net.statemesh.join.grant.RestoredMachines.Witness;
import net.statemesh.launcher.backup.BackupBucket;
import net.statemesh.launcher.backup.BackupManifest;
import net.statemesh.launcher.backup.BackupSource;
import net.statemesh.launcher.backup.ControlBackup;
import net.statemesh.launcher.backup.ControlRestore;
import net.statemesh.launcher.backup.EndedAccess;
import net.statemesh.launcher.backup.RestoreResult;
import net.statemesh.launcher.backup.StoredBackup;
import net.statemesh.launcher.backup.ZoneBackupErrors;
import net.statemesh.launcher.backup.ZoneRestore;
import net.statemesh.launcher.control.ControlLock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.person.Person;
import net.statemesh.launcher.person.Typed;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh zone restore FILE}. */
@Command(
        description = {
            "Restore a backup into an empty folder (--data DIR), or into the stopped zone that it was taken from.",
            "The whole file is verified before anything is changed, and no existing file is overwritten. Start the zone afterwards with 'statemesh up'.",
            "An existing chain is left as it is. Without one, a local zone starts a new chain, and a control machine continues that of the backup.",
            "The backup of a control machine is restored on a machine with the same address, and the zone starts at once. Only then do --binaries, --no-install, --timeout, --membership and --nodes apply.",
            "Users, logins, deploy tokens, members, invitations, bucket keys, database passwords, public stores and grants to other projects keep their access only if the store that --replace moves aside still has them.",
            ZoneBucketOptions.HELP
        },
        footer = {
            "",
            "Examples:",
            "  statemesh zone restore zone.age --verify",
            "  sudo statemesh zone restore zone.age --data /srv/zone",
            "  statemesh zone restore s3://backups/eu-1"
        },
        mixinStandardHelpOptions = true)
public final class ZoneRestoreCommand implements Callable<Integer> {
    private static final int MAX_LISTED = 5;
    private static final String NEWER_VOLUMES =
            " return to their projects as deleted volumes, if the backup has a recovery key";

    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            description =
                    "A file written by 'statemesh zone backup', the URL of a backup in a bucket, or that of its folder for the newest verified one.")
    private String location = "";

    @Option(names = "--list", description = "Only list the backups in a bucket's folder.")
    private boolean onlyLists;

    @Mixin
    private final ZoneBucketOptions bucket = new ZoneBucketOptions();

    @Option(names = "--verify", description = "Only check that the file is complete and that the passphrase opens it.")
    private boolean onlyVerifies;

    @Option(
            names = "--replace",
            description = "Move the zone's existing API store aside, and use the one from the backup.")
    private boolean replacesStore;

    @Option(
            names = "--membership",
            paramLabel = "FILE",
            description =
                    "Copy of /var/lib/statemesh/mesh/membership.json from a trusted node. Nodes that it lacks are revoked.")
    private @Nullable Path membership;

    @Option(
            names = "--nodes",
            paramLabel = "NAME",
            split = ",",
            description = "The nodes and edge machines that still belong to the zone. All others are revoked.")
    private @Nullable List<String> nodes;

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    @Mixin
    private final ControlOptions control = new ControlOptions();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final OutputOption output = new OutputOption();

    public ZoneRestoreCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        if (!onlyVerifies && !onlyLists) {
            RootOnly.require(session, command, "only root can write the keys and the API store of a zone.");
        }
        if (!onlyLists && !ZoneBucketOptions.isUrl(location)) {
            return restore(BackupSource.of(Path.of(location)));
        }
        String url = ZoneBucketOptions.url(session.environment(), location);
        String folder = url.replaceFirst("/[^/]+\\.age$", "");
        try (BackupBucket backups = new BackupBucket(folder, bucket.access(session.environment(), folder, ""))) {
            if (onlyLists) {
                print(backups.list());
                return 0;
            }
            return restore(folder.equals(url) ? backups.latest() : backups.source(url.substring(folder.length() + 1)));
        }
    }

    private void print(List<StoredBackup> backups) {
        Table table = new Table("NAME", "ADDRESS", "SIZE", "VERIFIED");
        backups.forEach(each ->
                table.row(each.name(), each.address(), Sizes.binary(each.sizeBytes()), each.verified() ? "yes" : "no"));
        session.console()
                .result(
                        output.format().isDocument()
                                ? Documents.render(output.format(), Map.of("items", backups))
                                : String.join("\n", table.lines(Integer.MAX_VALUE)));
    }

    private int restore(BackupSource source) throws IOException {
        boolean isInBucket = ZoneBucketOptions.isUrl(location);
        Path file = Path.of(location);
        Console console = session.console();
        String secret = passphrase.known(session.environment());
        ZoneRestore restore = new ZoneRestore(secret, Clock.systemUTC(), line -> console.progress("  … " + line));
        BackupManifest backup = restore.verify(source);
        if (onlyVerifies) {
            ZoneBackupCommand.Summary summary = isInBucket
                    ? ZoneBackupCommand.Summary.of(source.location(), backup)
                    : ZoneBackupCommand.Summary.of(file, backup);
            console.result(output.format().isDocument() ? Documents.render(output.format(), summary) : summary.text());
            return 0;
        }
        if (backup.ofControlMachine()) {
            restoreControlMachine(source, secret, backup);
            return 0;
        }
        if (isInBucket) {
            throw new StateMeshException(
                    ZoneBackupErrors.BAD_TARGET,
                    source.location() + " is the backup of a local zone.",
                    "download it, and restore the file");
        }
        ZoneFolder folder = ZoneChoice.existing(session);
        ZoneRestore.check(backup, folder, replacesStore);
        InapplicableOptions.reject(command, "the backup of a local zone", "--membership", "--nodes");
        Optional<Person> person = Person.behindRoot(session.environment().variables());
        if (person.isPresent() && Files.notExists(folder.zoneJson())) {
            person.get().makeFolder(folder.root());
            person.get().own(folder.root());
        }
        RestoreResult result = restore.restore(file, backup, folder, replacesStore);
        console.result(
                output.format().isDocument()
                        ? Documents.render(output.format(), result)
                        : String.join("\n", lines(result, folder)));
        return 0;
    }

    private void restoreControlMachine(BackupSource source, String secret, BackupManifest backup) throws IOException {
        ZoneFolder folder = ControlOptions.folder(session, command);
        Optional<Witness> witness = witness();
        if (replacesStore
                && !confirmation.given(
                        session, "Changes after " + backup.createdAt() + " are undone. Replace the zone's data?")) {
            return;
        }
        boolean hadChain = new OwnChain(folder).exists();
        ControlRestore restore = new ControlRestore(control.setup(session), replacesStore, witness);
        try (Closeable _ = ControlLock.take(folder)) {
            ControlRestore.Restored restored = new ControlBackup(
                            secret, restore.setup().plane())
                    .unpack(source, folder, unpacked -> restore.run(folder, unpacked));
            ControlMachine machine = restored.machine();
            List<String> notes = new ArrayList<>(describe(restored.endedAccess()));
            note(notes, "These machines were revoked, and need a new invitation", restored.revokedMachines());
            notes.add("Volumes that were created after " + backup.createdAt() + NEWER_VOLUMES + ".");
            if (machine.settings().chain().isEmpty()) {
                notes.add("The zone has no chain, so it holds no elections and uses all nodes.");
            }
            if (machine.record().ownChain() && !hadChain) {
                notes.add("The zone's chain continues from that time. Later transactions are undone.");
            }
            if (!backup.images()) {
                notes.add(
                        "The backup has no images. Deploy again every application whose image is missing from the zone's registry.");
            }
            ControlOptions.conclude(session, output, machine, notes);
        }
    }

    private List<String> lines(RestoreResult result, ZoneFolder folder) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("Restored zone " + result.zone() + " as of " + result.createdAt() + " into " + folder.root() + ".");
        List<String> notes = new ArrayList<>(describe(result.endedAccess()));
        note(notes, "These newer volumes" + NEWER_VOLUMES, result.newerVolumes());
        notes.forEach(note -> lines.add("  " + note));
        if (!result.replacedStore().isEmpty()) {
            lines.add("  The previous API store is in " + result.replacedStore() + ".");
        }
        if (!result.volumesWithoutData().isEmpty()) {
            lines.add("  These volumes have no data here; restore them from volume backups: "
                    + some(result.volumesWithoutData()) + ".");
        }
        if (!result.images()) {
            lines.add(
                    "  The backup has no images. Deploy again every application whose image is missing from the zone's registry.");
        }
        if (result.newChain()) {
            lines.add("  The zone starts a new chain. The keys of the old one are in "
                    + folder.chain().resolve("recovered") + " and are not used.");
        }
        boolean hadNoElections = result.newChain()
                && ChainRecord.in(folder).filter(ChainRecord::elections).isEmpty();
        lines.add("  Next: "
                + Typed.by(session.environment().variables())
                        .asRoot("up" + (hadNoElections ? " --no-elections" : "") + " --data "
                                + Typed.quoted(folder.root().toString())));
        return lines;
    }

    private Optional<Witness> witness() {
        if (nodes == null) {
            return Optional.ofNullable(membership).map(Witness::inFile);
        }
        InapplicableOptions.reject(command, "a restore with --nodes", "--membership");
        return Optional.of(
                Witness.naming(nodes.stream().filter(name -> !name.isEmpty()).collect(Collectors.toSet())));
    }

    private static List<String> describe(EndedAccess ended) {
        List<String> notes = new ArrayList<>(
                List.of(
                        ended.compared()
                                ? "The revocations in the previous API store were applied."
                                : "No newer API store was readable, so all users, logins, deploy tokens, members, invitations and grants have ended."));
        note(notes, "These users need new credentials ('statemesh users add NAME --reuse-name')", ended.users());
        note(notes, "These users are blocked ('statemesh users settings')", ended.blocked());
        note(notes, "These members were removed", ended.members());
        note(notes, "These deploy tokens were deleted", ended.deployTokens());
        note(notes, "These Secrets have new credentials, which clients outside the zone need", ended.credentials());
        note(notes, "Access for the public or for other projects has ended in these objects", ended.grants());
        return notes;
    }

    /** Lists all names, because the zone no longer has them. */
    private static void note(List<String> notes, String text, List<String> names) {
        if (!names.isEmpty()) {
            notes.add(text + ": " + String.join(", ", names) + ".");
        }
    }

    private static String some(List<String> names) {
        return names.size() <= MAX_LISTED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_LISTED)) + " and " + (names.size() - MAX_LISTED) + " more";
    }
}
