// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.maintenance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.database.Engine;
import net.statemesh.files.database.RecordStore;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.store.BackupName;
import net.statemesh.files.store.Sealer;

/**
 * Copies the metadata into the bucket: all records, or those that have changed since the previous backup. Each backup
 * is one snapshot.
 */
final class Backups {
    private static final int PART_BYTES = 4 << 20;

    private final RecordStore records;
    private final Engine engine;
    private final BackupFiles files;
    private final Consumer<StateMeshException> onSuperseded;

    Backups(RecordStore records, Engine engine, BackupFiles files, Consumer<StateMeshException> onSuperseded) {
        this.onSuperseded = onSuperseded;
        this.records = records;
        this.engine = engine;
        this.files = files;
    }

    /**
     * Afterwards the bucket has every change from before the call. Without changes, it sends no request unless
     * {@code verify} is set.
     */
    synchronized void run(boolean verify) throws IOException {
        BackupState state = records.snapshot(BackupState::of);
        boolean hasChanges = state.lastFull() == 0 || records.snapshot(RecordStore.Snapshot::journalEnd) > 0;
        if (!hasChanges && !verify) {
            return;
        }
        List<BackupName> existing = BackupName.list(files.store());
        requireOwnership(state, existing);
        boolean isBroken = !isComplete(state, existing);
        if (!hasChanges && !isBroken) {
            return;
        }
        BackupName name = isBroken ? new BackupName(state.number() + 1, state.owner(), true) : state.next();
        Writer writer = new Writer(name);
        long journalEnd = records.snapshot(snapshot -> {
            if (name.full()) {
                snapshot.all(RecordKeys.FILE_SYSTEM).forEach(writer::add);
            } else {
                snapshot.forEachChange(writer::add);
            }
            return snapshot.journalEnd();
        });
        writer.flush();
        // An attempt that a crash interrupted may have left an index of the other kind with this number.
        BackupName other = new BackupName(name.number(), name.owner(), !name.full());
        if (existing.contains(other)) {
            other.delete(files.store());
        }
        files.write(name.index(), new BackupFiles.Index(writer.parts));
        engine.run(tx ->
                tx.records().put(RecordKeys.BACKUP_STATE, state.after(name, writer.totalBytes, writer.parts.size())));
        records.trimJournal(journalEnd);
        if (name.full() && !isBroken) {
            prune(existing, state.lastFull());
        }
    }

    /** A lifecycle rule or a person may have deleted an object that the next backup would build on. */
    private boolean isComplete(BackupState state, List<BackupName> existing) throws IOException {
        long indexes = existing.stream()
                .filter(name -> name.owner() == state.owner()
                        && name.number() >= state.lastFull()
                        && name.number() <= state.number())
                .map(BackupName::number)
                .distinct()
                .count();
        return indexes == state.number() - state.lastFull() + 1
                && BackupName.countParts(files.store(), state.lastFull(), state.number()) >= state.parts();
    }

    /**
     * Throws if another service has rebuilt the file system, or this database is an old copy, which must never delete
     * anything.
     */
    private void requireOwnership(BackupState state, List<BackupName> existing) {
        for (BackupName name : existing) {
            boolean isNewer = name.owner() == state.owner()
                    ? name.number() > state.number() + 1
                    : name.number() >= (state.lastFull() == 0 ? state.number() + 1 : state.lastFull());
            if (isNewer) {
                StateMeshException superseded = new StateMeshException(
                        FilesErrors.NEEDS_REBUILD,
                        "This service's database is out of date, because another one has written newer metadata to the bucket.",
                        List.of("the newer backup is " + name.index()),
                        List.of("use the other service, or rebuild the file system with an empty volume"));
                onSuperseded.accept(superseded);
                throw superseded;
            }
        }
    }

    /** Keeps the previous full backup with its changes. */
    private void prune(List<BackupName> existing, long oldestKept) throws IOException {
        for (BackupName name : existing) {
            if (name.number() < oldestKept) {
                name.delete(files.store());
            }
        }
        BackupName.deleteParts(files.store(), oldestKept);
    }

    private final class Writer {
        private final BackupName name;
        private final List<Bytes> parts = new ArrayList<>();
        private final List<Row> rows = new ArrayList<>();
        private long totalBytes;
        private long partBytes;

        Writer(BackupName name) {
            this.name = name;
        }

        void add(Row row) {
            rows.add(row);
            partBytes += row.sizeBytes();
            totalBytes += row.sizeBytes();
            if (partBytes >= PART_BYTES) {
                flush();
            }
        }

        void flush() {
            if (rows.isEmpty()) {
                return;
            }
            Bytes id = Bytes.random(Sealer.ID_BYTES);
            try {
                files.write(name.part(id), new BackupFiles.Part(rows));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            parts.add(id);
            rows.clear();
            partBytes = 0;
        }
    }
}
