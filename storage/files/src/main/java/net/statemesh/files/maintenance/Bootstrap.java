// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.maintenance;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.database.RecordStore;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.metadata.Rules;
import net.statemesh.files.metadata.Totals;
import net.statemesh.files.metadata.Transaction;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Cbor;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.store.BackupName;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.ObjectStore;

/**
 * Fills an empty database, with a new file system or from the newest backup in the bucket. Either is one transaction.
 */
public final class Bootstrap {
    /**
     * A service that is still running may write a few more backups before it notices the new owner. Those must not
     * count as newer.
     */
    private static final long SKIPPED_BACKUP_NUMBERS = 1000;

    /**
     * Mounts that outlive a rebuild may know inodes that were created after the backup. Those numbers are never used
     * again.
     */
    private static final long SKIPPED_INODES = 1L << 28;

    private Bootstrap() {}

    public static boolean isEmpty(RecordStore records) {
        return records.snapshot(snapshot -> snapshot.get(RecordKeys.TOTALS) == null);
    }

    public static void fill(RecordStore records, Blocks blocks, boolean mayRebuild, Clock clock) throws IOException {
        List<BackupName> backups = BackupName.list(blocks.store());
        long owner = new SecureRandom().nextLong();
        if (backups.isEmpty()) {
            requireNoData(blocks.store());
            records.update(batch -> {
                Transaction tx = new Transaction(batch, Inode.nanos(clock.instant()));
                Rules.initialize(tx);
                tx.records().put(RecordKeys.BACKUP_STATE, BackupState.initial(owner, 0));
                tx.commit();
            });
        } else if (mayRebuild) {
            rebuild(records, new BackupFiles(blocks.store(), blocks.sealer()), backups, owner);
        } else {
            throw new StateMeshException(
                    FilesErrors.NEEDS_REBUILD,
                    "The bucket's folder already holds a file system, and this service has none of its metadata.",
                    List.of("the newest backup is " + backups.getLast().index()),
                    List.of("rebuild the file system, if no other service runs it", "or name another folder"));
        }
    }

    /** A new, empty file system would collect the data of the old one as garbage. */
    private static void requireNoData(ObjectStore store) throws IOException {
        AtomicBoolean hasData = new AtomicBoolean();
        store.list(ObjectId.FOLDER, false, object -> {
            hasData.set(ObjectId.parse(object.name()).isPresent());
            return !hasData.get();
        });
        if (hasData.get()) {
            throw BackupFiles.damaged("the folder has data objects, but no objects in metadata/indexes/");
        }
    }

    private static void rebuild(RecordStore records, BackupFiles files, List<BackupName> backups, long owner)
            throws IOException {
        List<BackupName> chain = chain(backups);
        try {
            records.load(sink -> {
                Row totals = null;
                for (BackupName backup : chain) {
                    for (Bytes part :
                            read(files, backup.index(), BackupFiles.Index.class).parts()) {
                        List<Row> rows = read(files, backup.part(part), BackupFiles.Part.class)
                                .rows();
                        sink.accept(rows);
                        totals = rows.stream()
                                .filter(row -> row.key().equals(RecordKeys.TOTALS))
                                .findAny()
                                .orElse(totals);
                    }
                }
                sink.accept(List.of(
                        new Row(
                                RecordKeys.TOTALS,
                                Cbor.encode(requireNonNull(totals)
                                        .decode(Totals.class)
                                        .skipInodes(SKIPPED_INODES))),
                        new Row(
                                RecordKeys.BACKUP_STATE,
                                Cbor.encode(BackupState.initial(
                                        owner, backups.getLast().number() + SKIPPED_BACKUP_NUMBERS)))));
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns the last full backup and all later ones. */
    private static List<BackupName> chain(List<BackupName> backups) {
        List<BackupName> chain = new ArrayList<>(List.of(backups.getLast()));
        while (!chain.getFirst().full()) {
            BackupName later = chain.getFirst();
            chain.addFirst(backups.stream()
                    .filter(name -> name.owner() == later.owner() && name.number() == later.number() - 1)
                    .findFirst()
                    .orElseThrow(() -> BackupFiles.damaged("the index before " + later.index() + " is missing")));
        }
        return chain;
    }

    private static <T> T read(BackupFiles files, String name, Class<T> type) {
        try {
            return files.read(name, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
