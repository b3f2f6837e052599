// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.kube.embedded.store.StoreFile;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.down.Folders;
import net.statemesh.launcher.folder.RealPath;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.up.ZoneLock;
import net.statemesh.machine.AtomicFile;

/** Writes the state of a zone to one encrypted file, whether the zone is running or not. */
public final class ZoneBackup {
    private final Archive archive;
    private final Clock clock;
    private final Consumer<String> progress;

    public ZoneBackup(String passphrase, Clock clock, Consumer<String> progress) {
        this(new Archive(passphrase, PassphraseRecipient.MAX_WORK_FACTOR), clock, progress);
    }

    ZoneBackup(Archive archive, Clock clock, Consumer<String> progress) {
        this.archive = archive;
        this.clock = clock;
        this.progress = progress;
    }

    /** Throws unless {@code file} can become a backup of the zone in {@code folder}. */
    public static void check(ZoneFolder folder, Path file) throws IOException {
        var _ = ZoneRecord.in(folder);
        checkDestination(folder, file);
    }

    static void checkDestination(ZoneFolder folder, Path file) {
        Path real = RealPath.of(file);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw badDestination(
                    file + " exists already, and a backup never replaces a file.", "choose a new file name");
        }
        if (real.startsWith(folder.root())) {
            throw badDestination(
                    file + " is inside the zone's folder and would be lost with it.",
                    "choose a file outside " + folder.root());
        }
        if (!Files.isDirectory(Objects.requireNonNull(real.getParent()))) {
            throw badDestination("the folder of " + file + " does not exist.", "create it, or choose another file");
        }
    }

    private static StateMeshException badDestination(String sentence, String next) {
        return new StateMeshException(ZoneBackupErrors.BAD_DESTINATION, sentence, next);
    }

    /** The file appears only when it is complete, and is read back before this returns. */
    public BackupManifest write(ZoneFolder folder, Path file, boolean withImages) throws IOException {
        check(folder, file);
        Path work = folder.master().resolve(BackupContents.WORK);
        try (ZoneLock _ = ZoneLock.take(folder)) {
            try {
                Folders.deleteTree(work);
                return pack(folder, Files.createDirectory(work), file, withImages);
            } catch (IOException e) {
                throw new StateMeshException(
                        ZoneBackupErrors.NOT_WRITTEN,
                        "no backup was written to " + file + ".",
                        List.of(e.toString()),
                        List.of(
                                "check the free space there and in " + folder.root(),
                                "if the API store is lost or damaged: statemesh zone restore FILE"),
                        e);
            } finally {
                Folders.deleteTree(work);
            }
        }
    }

    private BackupManifest pack(ZoneFolder folder, Path work, Path file, boolean withImages) throws IOException {
        LedgerDatabase.of(Site.in(folder)).dump(progress);
        progress.accept("copying the API store");
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Path store = StoreFile.copy(folder.master(), work);
        BackupManifest manifest = new BackupManifest(
                BackupManifest.FORMAT,
                ZoneRecord.in(folder).name(),
                now.toString(),
                Files.readString(folder.root().resolve(BackupContents.AUTHORITY)),
                RestoredObjects.volumeKeys(store),
                withImages);
        return publish(file, manifest, entries -> {
            entries.add(BackupContents.STORE, store);
            BackupContents contents = new BackupContents(folder, entries, BackupContents::isAllowed);
            contents.addSettingsAndKeys(now);
            if (withImages) {
                contents.addImages();
            }
        });
    }

    /** Writes the file atomically, and deletes it again unless it can be read back. */
    BackupManifest publish(Path file, BackupManifest manifest, Archive.Content content) throws IOException {
        progress.accept("writing " + file);
        ByteProgress written = new ByteProgress("written", progress);
        AtomicFile.replace(
                file,
                out -> archive.write(
                        out,
                        manifest,
                        entries -> content.addTo((name, path) -> {
                            entries.add(name, path);
                            written.add(path.toFile().length());
                        })),
                AtomicFile.OWNER_ONLY);
        return verify(file);
    }

    private BackupManifest verify(Path file) throws IOException {
        try {
            return new ZoneRestore(archive, clock, progress).verify(file);
        } catch (StateMeshException e) {
            Files.delete(file);
            throw new IOException(e.sentence() + " " + String.join("; ", e.evidence()), e);
        }
    }
}
