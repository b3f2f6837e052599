// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.store.BackupName;
import net.statemesh.files.store.Keys;
import net.statemesh.files.store.Label;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.files.store.S3Store;

/**
 * Operations on a bucket that need no metadata service. A bucket that cannot be used fails with
 * {@link FilesErrors#BUCKET}.
 */
public final class FileSystems {
    private static final int PROBE_BYTES = 64;

    private interface Work<T> {
        T on(ObjectStore store) throws IOException;
    }

    private FileSystems() {}

    /** Lists the folder, and writes, reads and deletes a probe object. */
    public static BucketContent check(FileSystemAccess access) {
        return with(access, FileSystems::check);
    }

    /** Only lists the folder. */
    public static BucketContent checkReadable(FileSystemAccess access) {
        return with(access, FileSystems::content);
    }

    /**
     * Checks the bucket and creates the file system's keys. If the folder already holds a file system, the passphrase
     * must open it.
     */
    public static void format(FileSystemAccess access) {
        with(access, store -> format(store, access.passphrase()));
    }

    /** Throws unless the folder holds a file system that the passphrase opens. */
    public static void verifyPassphrase(FileSystemAccess access) {
        with(access, store -> Label.read(store).unlock(access.passphrase()));
    }

    /**
     * Deletes the objects of the file system, and no others. The caller must stop its metadata service first. A
     * repeated call does nothing.
     */
    public static void erase(FileSystemAccess access) {
        with(access, store -> {
            Optional<Label> label = Label.find(store);
            if (label.isEmpty()) {
                return false;
            }
            label.get().unlock(access.passphrase());
            for (BackupName backup : BackupName.list(store)) {
                backup.delete(store);
            }
            BackupName.deleteParts(store, Long.MAX_VALUE);
            for (String name : store.names(ObjectId.FOLDER)) {
                if (ObjectId.parse(name).isPresent()) {
                    store.delete(ObjectId.FOLDER + name);
                }
            }
            store.delete(Label.NAME);
            return true;
        });
    }

    /** A label with its decrypted keys. Deriving the passphrase's key takes seconds, so callers do it only once. */
    record Unlocked(Label label, Keys keys) {
        static Unlocked of(Label label, String passphrase) {
            return new Unlocked(label, label.unlock(passphrase));
        }
    }

    static Unlocked format(ObjectStore store, String passphrase) throws IOException {
        if (check(store) != BucketContent.FILE_SYSTEM) {
            if (!BackupName.list(store).isEmpty()) {
                throw new StateMeshException(
                        FilesErrors.FORMAT,
                        "The folder holds the metadata of a file system, but not its object " + Label.NAME + ".",
                        List.of("nothing was changed"),
                        List.of("restore that object, or name another folder"));
            }
            Keys keys = Keys.generate();
            Label created = Label.create(keys, passphrase, Label.ITERATIONS);
            created.write(store);
            if (Label.read(store).equals(created)) {
                return new Unlocked(created, keys);
            }
        }
        return Unlocked.of(Label.read(store), passphrase);
    }

    private static BucketContent check(ObjectStore store) throws IOException {
        BucketContent content = content(store);
        String name = "statemesh-probe-" + Bytes.random(Long.BYTES).hex();
        byte[] probe = Bytes.random(PROBE_BYTES).array();
        store.put(name, probe);
        try {
            byte[] range = store.get(name, 1, PROBE_BYTES / 2, null).orElse(new byte[0]);
            if (!Arrays.equals(range, Arrays.copyOfRange(probe, 1, 1 + PROBE_BYTES / 2))) {
                throw new IOException(
                        "a range of a new object did not read back: the store must support range requests and read-after-write consistency");
            }
        } finally {
            store.delete(name);
        }
        return content;
    }

    private static BucketContent content(ObjectStore store) throws IOException {
        AtomicBoolean hasObjects = new AtomicBoolean();
        store.list("", true, object -> {
            hasObjects.set(!object.name().isEmpty());
            return !hasObjects.get();
        });
        if (!hasObjects.get()) {
            return BucketContent.EMPTY;
        }
        return store.get(Label.NAME, 1).isPresent() ? BucketContent.FILE_SYSTEM : BucketContent.OTHER_OBJECTS;
    }

    private static <T> T with(FileSystemAccess access, Work<T> work) {
        try (ObjectStore store = new S3Store(access)) {
            return work.on(store);
        } catch (IOException e) {
            throw FilesErrors.bucket(e);
        }
    }
}
