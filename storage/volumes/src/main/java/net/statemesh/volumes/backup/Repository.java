// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import net.statemesh.volumes.source.LostExtentException;
import net.statemesh.volumes.source.Source;

/**
 * An open backup folder. Each backup is an index of extents, and backups share the extents that they have in common.
 * The folder and the passphrase are all that a restore needs. {@link Backups} allows one writer per folder, but only
 * within its zone. Thread-safe. It owns the bucket, and its sources can be read only while it is open.
 */
public final class Repository implements AutoCloseable {
    /**
     * The backup to restore, and the settings that its volume had.
     *
     * @param storageClass empty if it is unknown
     * @param keep 0 if it is unknown
     * @param warning empty unless the user should know something about this choice
     */
    public record Choice(String name, String storageClass, int keep, String warning) {}

    private final BackupFolder folder;

    private Repository(BackupFolder folder) {
        this.folder = folder;
    }

    /** Opens a folder. With {@code mayBegin} the caller writes backups, and may therefore initialize an empty one. */
    public static Repository open(Bucket bucket, String passphrase, boolean mayBegin) throws IOException {
        try {
            return new Repository(new BackupFolder(bucket, FolderLabel.unlock(bucket, passphrase, mayBegin)));
        } catch (IOException | RuntimeException e) {
            bucket.close();
            throw e;
        }
    }

    BackupFolder folder() {
        return folder;
    }

    /** The names of all backups, {@code TIME-VOLUME}, oldest first. */
    public List<String> names() throws IOException {
        return folder.history().names();
    }

    /** The name of the backup that {@link #choose} selects by this prefix alone. */
    public String find(String beginning) throws IOException {
        return choose(beginning, "", "").name();
    }

    /**
     * Selects the newest verified backup that matches. A backup without a verification mark is selected only if no
     * verified one matches. The method fails rather than guess between unrelated volumes.
     *
     * @param prefix the beginning of the backup's name; may be empty
     * @param volume the name or id of the volume that was backed up; empty for any
     * @param newName the name of the volume to create, which decides if backups of several volumes match
     */
    public Choice choose(String prefix, String volume, String newName) throws IOException {
        return folder.history().choose(prefix, volume, newName);
    }

    /** Opens one backup for reading. Closing the source runs {@code closed}. */
    public Source source(String name, Runnable closed) throws IOException {
        BackupFolder.Index index = folder.index(name).orElse(null);
        if (index == null) {
            BackupHistory history = folder.history();
            throw new IOException("the index " + BackupFolder.INDEXES + name
                    + " is missing or corrupt; choose another backup with --at: " + history.list(history.names()));
        }
        BitSet extents = new BitSet();
        index.extents().keySet().forEach(extents::set);
        return new Source() {
            @Override
            public long sizeBytes() {
                return index.sizeBytes();
            }

            @Override
            public BitSet extents() {
                return extents;
            }

            @Override
            public byte[] read(int extent) throws IOException {
                String object =
                        Objects.requireNonNull(index.extents().get(extent)).object();
                return folder.extent(object).orElseThrow(() -> new LostExtentException(BackupFolder.EXTENTS + object));
            }

            @Override
            public void close() {
                closed.run();
            }
        };
    }

    @Override
    public void close() {
        folder.bucket().close();
    }
}
