// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.kube.embedded.store.StoreFile;
import net.statemesh.launcher.down.Folders;
import net.statemesh.launcher.down.Leftovers;
import net.statemesh.launcher.down.Purge;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.up.ZoneLock;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FileOwner;

/**
 * Restores a backup into an empty folder, or into the stopped zone that it was taken from. It adds the files that are missing and overwrites
 * none. An existing API store is moved aside, and only on request.
 */
public final class ZoneRestore {
    private final Archive archive;
    private final Clock clock;
    private final Consumer<String> progress;

    public ZoneRestore(String passphrase, Clock clock, Consumer<String> progress) {
        this(new Archive(passphrase, PassphraseRecipient.MAX_WORK_FACTOR), clock, progress);
    }

    ZoneRestore(Archive archive, Clock clock, Consumer<String> progress) {
        this.archive = archive;
        this.clock = clock;
        this.progress = progress;
    }

    /** Reads the whole backup and writes nothing. */
    public BackupManifest verify(Path file) {
        return verify(BackupSource.of(file));
    }

    public BackupManifest verify(BackupSource source) {
        progress.accept("verifying " + source.location());
        ByteProgress read = new ByteProgress("verified", progress);
        return archive.read(source, (_, content) -> read.add(content.transferTo(OutputStream.nullOutputStream())));
    }

    /** Throws {@link ZoneBackupErrors#BAD_TARGET} unless the backup may be restored into {@code folder}. Changes nothing. */
    public static void check(BackupManifest backup, ZoneFolder folder, boolean replacesStore) throws IOException {
        String elsewhere = "restore into an empty folder: --data DIR";
        if (!Files.exists(folder.root())) {
            return;
        }
        if (!Files.isDirectory(folder.root())
                || (!Purge.isZone(folder)
                        && BackupContents.children(folder.root()).stream()
                                .anyMatch(entry -> !entry.endsWith("lost+found")))) {
            throw badTarget(folder.root() + " is neither an empty folder nor the folder of a zone.", elsewhere);
        }
        Path authority = folder.root().resolve(BackupContents.AUTHORITY);
        if (Files.exists(authority)
                ? !Files.readString(authority).equals(backup.authority())
                : Leftovers.readableZone(folder)
                        .filter(zone -> !zone.name().equals(backup.zone()))
                        .isPresent()) {
            throw badTarget(
                    folder.root() + " holds a different zone from the backup of " + backup.zone()
                            + ": its CA or its name differs.",
                    elsewhere);
        }
        if (!Leftovers.processes(folder).isEmpty()) {
            throw badTarget("the zone in " + folder.root() + " is running.", "stop it first: statemesh down");
        }
        if (!replacesStore && Files.exists(folder.root().resolve(BackupContents.STORE))) {
            throw badTarget(
                    "the zone in " + folder.root() + " has an API store, which may be newer than the backup of "
                            + backup.createdAt() + ".",
                    "move it aside and use the backup: --replace");
        }
    }

    private static StateMeshException badTarget(String sentence, String next) {
        return new StateMeshException(
                ZoneBackupErrors.BAD_TARGET, sentence, List.of("nothing was changed"), List.of(next));
    }

    private static Set<String> volumesOnDisk(ZoneFolder folder) throws IOException {
        Set<String> ids = new TreeSet<>();
        for (Path node : BackupContents.children(folder.nodes())) {
            BackupContents.children(node.resolve("storage/copies")).stream()
                    .map(replica -> replica.getFileName().toString())
                    .filter(RestoredObjects::isVolumeId)
                    .forEach(ids::add);
        }
        return ids;
    }

    /** Restores the file that {@link #verify} returned {@code backup} for. It can be repeated after an interruption. */
    public RestoreResult restore(Path file, BackupManifest backup, ZoneFolder folder, boolean replacesStore)
            throws IOException {
        check(backup, folder, replacesStore);
        Path work = folder.master().resolve(BackupContents.WORK);
        try (ZoneLock _ = ZoneLock.take(folder)) {
            check(backup, folder, replacesStore);
            try {
                Folders.deleteTree(work);
                return install(unpack(file, backup, folder, work), backup, folder, work);
            } catch (IOException | UncheckedIOException e) {
                throw new StateMeshException(
                        ZoneBackupErrors.NOT_RESTORED,
                        "the backup was not restored into " + folder.root() + ".",
                        List.of(e.toString()),
                        List.of("check the free space there, and repeat the command before you start the zone"),
                        e);
            } finally {
                Folders.deleteTree(work);
            }
        }
    }

    /** Writes the store and the files that the zone lacks to {@code work}, and returns the names of those files. */
    private List<String> unpack(Path file, BackupManifest backup, ZoneFolder folder, Path work) throws IOException {
        progress.accept("unpacking into " + folder.root());
        ByteProgress unpacked = new ByteProgress("unpacked", progress);
        List<String> missing = new ArrayList<>();
        BackupManifest again = archive.read(file, (name, content) -> {
            if (name.equals(BackupContents.STORE)) {
                unpacked.add(save(content, work.resolve(name)));
            } else if (Files.notExists(folder.root().resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                unpacked.add(save(content, work.resolve(name)));
                missing.add(name);
            }
        });
        if (!again.equals(backup)) {
            throw new IOException(file + " was replaced after it was verified");
        }
        return missing;
    }

    /** A failure here is unchecked, so that a full disk is not reported as a damaged backup. */
    private static long save(InputStream content, Path file) {
        try {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.createFile(file, PosixFilePermissions.asFileAttribute(AtomicFile.OWNER_ONLY));
            try (OutputStream out = Files.newOutputStream(file)) {
                return content.transferTo(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The store comes last: without it, an interrupted restore is repeated rather than mistaken for a complete one. */
    private RestoreResult install(List<String> missing, BackupManifest backup, ZoneFolder folder, Path work)
            throws IOException {
        Instant now = clock.instant();
        boolean hasNoChain = Files.notExists(folder.network());
        Path scratch = Files.createTempDirectory(work, "replaced");
        EndedAccess ended = RestoredObjects.prepare(
                work.resolve(BackupContents.STORE),
                now,
                hasNoChain,
                RestoredObjects.survivingAccess(folder.master(), scratch, now));
        for (String name : missing) {
            move(work.resolve(name), folder.root().resolve(name));
        }
        String replaced = moveStoreAside(folder, now);
        move(work.resolve(BackupContents.STORE), folder.root().resolve(BackupContents.STORE));
        Set<String> onDisk = volumesOnDisk(folder);
        return new RestoreResult(
                backup.zone(),
                backup.createdAt(),
                backup.images(),
                backup.volumeKeys().stream().filter(id -> !onDisk.contains(id)).toList(),
                hasNoChain
                        && ChainRecord.in(folder)
                                .filter(chain -> !chain.validators().isEmpty())
                                .isPresent(),
                replaced,
                onDisk.stream().filter(id -> !backup.volumeKeys().contains(id)).toList(),
                ended);
    }

    /** Also moves a write-ahead log without its database, which SQLite would apply to the restored one. */
    private static String moveStoreAside(ZoneFolder folder, Instant now) throws IOException {
        List<Path> files = BackupContents.children(folder.master()).stream()
                .filter(file -> file.getFileName().toString().startsWith(StoreFile.NAME))
                .toList();
        if (files.isEmpty()) {
            return "";
        }
        Path aside =
                Files.createTempDirectory(folder.master(), BackupContents.REPLACED + BackupContents.stamp(now) + "-");
        for (Path file : files) {
            move(file, aside.resolve(file.getFileName()));
        }
        return aside.toString();
    }

    private static void move(Path from, Path to) throws IOException {
        Path parent = Objects.requireNonNull(to.getParent());
        AtomicFile.makeFolder(parent);
        AtomicFile.sync(from);
        Files.move(from, to);
        FileOwner.follow(to, parent);
        AtomicFile.sync(to); // a move to another disk is a copy
        AtomicFile.sync(parent);
    }
}
