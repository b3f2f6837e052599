// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.maintenance;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import net.statemesh.files.database.Engine;
import net.statemesh.files.database.RecordStore;
import net.statemesh.files.metadata.Compaction;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Records;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.metadata.Transaction;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.GcReport;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.store.ObjectStore;

/**
 * Deletes the data objects that no file refers to. An instance makes one pass over a range of objects, in which every
 * check precedes the first deletion. A dry run changes nothing.
 *
 * <ol>
 *   <li>It stores a horizon, after which the service refuses new references to older objects.
 *   <li>It reads all references from a snapshot, and lists the bucket, which must hold every referenced object.
 *   <li>It backs up the metadata, so that a rebuild needs no unreferenced object, and verifies that this database still
 *       owns the bucket.
 *   <li>It marks the unreferenced objects from before the horizon as dead, and deletes those that an earlier run marked
 *       at least the grace period ago.
 * </ol>
 */
final class GarbageCollector {
    /** Objects of which less than a quarter is referenced are rewritten. */
    private static final int SPARSE_DIVISOR = 4;

    private static final int KEYS_PER_TRANSACTION = 1000;

    private final RecordStore records;
    private final Engine engine;
    private final ObjectStore store;
    private final Backups backups;
    private final ObjectRange range;
    private final long nowMillis;
    private final long horizon;

    private final Map<ObjectId, Long> referencedBytes = new HashMap<>();
    private final Map<Bytes, Long> deadSince = new HashMap<>();
    private final List<ObjectId> newlyDead = new ArrayList<>();
    private final List<ObjectId> doomed = new ArrayList<>();
    private final Set<ObjectId> listed = new HashSet<>();
    private final Set<ObjectId> sparse = new HashSet<>();
    private long liveBytes;
    private long waitingObjects;
    private long waitingBytes;
    private long doomedBytes;

    GarbageCollector(
            RecordStore records,
            Engine engine,
            ObjectStore store,
            Backups backups,
            ObjectRange range,
            long nowMillis,
            long graceMillis) {
        this.records = records;
        this.engine = engine;
        this.store = store;
        this.backups = backups;
        this.range = range;
        this.nowMillis = nowMillis;
        horizon = nowMillis - graceMillis;
    }

    GcReport run(boolean dryRun) throws IOException {
        if (!dryRun) {
            engine.run(tx -> tx.records()
                    .put(
                            RecordKeys.GC_HORIZON,
                            Math.max(
                                    horizon,
                                    tx.records()
                                            .find(RecordKeys.GC_HORIZON, Long.class)
                                            .orElse(0L))));
        }
        records.snapshot(this::mark);
        range.list(store, (object, sizeBytes) -> {
            if (listed.add(object)) {
                classify(object, sizeBytes);
            }
        });
        List<ObjectId> missing = referencedBytes.keySet().stream()
                .filter(object -> !listed.contains(object))
                .toList();
        if (!missing.isEmpty()) {
            throw new IOException("the bucket's listing lacks " + missing.size() + " objects that files need, such as "
                    + missing.getFirst().objectName() + ", so the collection has stopped; fsck names those files");
        }
        if (!dryRun) {
            backups.run(true);
            sweep();
        }
        return new GcReport(listed.size(), liveBytes, waitingObjects, waitingBytes, doomed.size(), doomedBytes, dryRun);
    }

    private boolean mark(Records snapshot) {
        Set<Bytes> countedInSlot = new HashSet<>();
        Bytes slot = Bytes.EMPTY;
        for (Row row : snapshot.all(RecordKeys.EXTENTS)) {
            Extent extent = row.decode(Extent.class);
            Bytes itsSlot = RecordKeys.compaction(RecordKeys.number(row.key(), 0), extent.start());
            if (!itsSlot.equals(slot)) {
                slot = itsSlot;
                countedInSlot.clear();
            }
            Block block = requireNonNull(extent.block());
            if (block.object() != null && range.contains(block.object()) && countedInSlot.add(block.id())) {
                referencedBytes.merge(block.object(), (long) block.storedBytes(), Long::sum);
            }
        }
        for (Row row : snapshot.all(RecordKeys.DEAD_OBJECTS)) {
            if (range.contains(new ObjectId(RecordKeys.number(row.key(), 0), RecordKeys.number(row.key(), 1)))) {
                deadSince.put(row.key(), row.decode(Long.class));
            }
        }
        return true;
    }

    private void classify(ObjectId object, long sizeBytes) {
        Long referenced = referencedBytes.get(object);
        Long since = deadSince.remove(RecordKeys.deadObject(object));
        if (referenced != null) {
            liveBytes += sizeBytes;
            if (referenced < sizeBytes / SPARSE_DIVISOR && object.createdMillis() < horizon) {
                sparse.add(object);
            }
        } else if (since != null && since <= horizon) {
            doomed.add(object);
            doomedBytes += sizeBytes;
        } else {
            waitingObjects++;
            waitingBytes += sizeBytes;
            if (since == null && object.createdMillis() < horizon) {
                newlyDead.add(object);
            }
        }
    }

    private void sweep() throws IOException {
        inBatches(newlyDead, (tx, object) -> tx.records().put(RecordKeys.deadObject(object), nowMillis));
        // These marks are left over from objects that are already gone.
        inBatches(List.copyOf(deadSince.keySet()), (tx, key) -> tx.records().delete(key));
        if (!sparse.isEmpty()) {
            inBatches(
                    records.snapshot(this::sparseSlots),
                    (tx, key) -> tx.records().put(key, new Compaction(0, true)));
        }
        for (ObjectId object : doomed) {
            store.delete(object.objectName());
        }
        inBatches(doomed, (tx, object) -> tx.records().delete(RecordKeys.deadObject(object)));
    }

    private List<Bytes> sparseSlots(Records snapshot) {
        Set<Bytes> slots = new LinkedHashSet<>();
        for (Row row : snapshot.all(RecordKeys.EXTENTS)) {
            Extent extent = row.decode(Extent.class);
            if (sparse.contains(requireNonNull(extent.block()).object())) {
                slots.add(RecordKeys.compaction(RecordKeys.number(row.key(), 0), extent.start()));
            }
        }
        return List.copyOf(slots);
    }

    private <T> void inBatches(List<T> items, BiConsumer<Transaction, T> change) {
        for (int from = 0; from < items.size(); from += KEYS_PER_TRANSACTION) {
            List<T> batch = items.subList(from, Math.min(from + KEYS_PER_TRANSACTION, items.size()));
            engine.run(tx -> batch.forEach(item -> change.accept(tx, item)));
        }
    }
}
