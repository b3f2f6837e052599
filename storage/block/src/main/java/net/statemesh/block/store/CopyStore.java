// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.block.store.ExtentMaps.Extent;

/**
 * Stores one replica of a volume. A view is the live volume or a snapshot, and maps each extent to a digest and a slot
 * in the data file.
 *
 * <p>Views share the slots of equal extents. Before the live volume overwrites shared blocks, it saves them for the
 * snapshots, which borrow the unchanged blocks ({@link SparseSlots}).
 *
 * <p>Small writes go through the journal, in the same record as their seals and digest. A whole extent is written once,
 * to a new slot. Changes are durable after {@link #commit}. Reads verify the checksums and mark a failing extent as
 * damaged.
 *
 * <p>This class is not thread-safe. After a {@link DiskException}, the caller must open a new instance, which replays
 * the journal. Callers check ranges, epochs and that a view exists.
 */
public final class CopyStore {
    /** The live view. Snapshot ids start at 1. */
    public static final int LIVE = 0;

    /** Limited by the label's size and a slot's reference count. */
    public static final int MAX_SNAPSHOTS = 100;

    private static final int MAX_UNCOMMITTED_BYTES = 1 << 20;

    private final Geometry geometry;
    private final Journal journal;
    private final ExtentMaps maps;
    private final Slots slots = new Slots();
    private final SlotFiles files;
    private final Locations locations;
    private final SparseSlots sparse;
    private Label label;
    private int liveExtents;

    /** Opens the replica on the disk, or starts an empty one. */
    public CopyStore(Disk disk, Geometry geometry, LongSupplier random) {
        Label.requireVersion(disk);
        this.geometry = geometry;
        journal = new Journal(disk, geometry, random);
        maps = new ExtentMaps(disk, journal);
        files = new SlotFiles(disk, geometry, journal);
        locations = new Locations(disk, geometry, journal);
        sparse = new SparseSlots(geometry, slots, files, locations);
        label = Label.read(disk).orElseGet(() -> {
            disk.delete(Disk.FIRST_MAP + LIVE); // left over from an interrupted removal
            return new Label(Label.FIRST_VERSION, random.getAsLong(), 0, List.of());
        });
        maps.forEachSlot(LIVE, slot -> {
            slots.use(slot);
            slots.addBlocks(slot, geometry.extentBlocks());
            liveExtents++;
        });
        label.snapshots().forEach(snapshot -> maps.forEachSlot(snapshot, sparse::load));
    }

    public long identity() {
        return label.identity();
    }

    public long epoch() {
        return label.epoch();
    }

    public void raiseEpoch(long epoch) {
        if (epoch > label.epoch()) {
            relabel(epoch, label.snapshots());
        }
    }

    /** Counts whole extents for the live volume, plus {@link #snapshotBytes}. */
    public long usedBytes() {
        return slots.totalBlocks() * geometry.blockBytes();
    }

    /** The data that only snapshots need. */
    public long snapshotBytes() {
        return Math.max(0, usedBytes() - (long) liveExtents * geometry.extentBytes());
    }

    public boolean has(int view) {
        return view == LIVE || label.snapshots().contains(view);
    }

    private List<Integer> views() {
        return Stream.concat(Stream.of(LIVE), label.snapshots().stream()).toList();
    }

    /** Reads within one extent. Returns empty if it is damaged. */
    public Optional<Blocks> read(int view, long firstBlock, int count) {
        int extent = geometry.extentOf(firstBlock);
        Extent entry = maps.get(view, extent);
        if (entry.slot() == 0 || entry.isDamaged()) {
            return entry.isDamaged() ? Optional.empty() : Optional.of(Blocks.holes(count));
        }
        if (files.isUncommitted(entry.slot()) || sparse.isSparse(entry.slot())) {
            commit();
        }
        int within = (int) (firstBlock - geometry.firstBlockOf(extent));
        byte[] seals = files.seals(entry.slot());
        byte[] wanted = Arrays.copyOfRange(seals, within * Blocks.SEAL_BYTES, (within + count) * Blocks.SEAL_BYTES);
        Optional<Blocks> intact = sparse.data(entry.slot(), within, count)
                .map(data -> new Blocks(wanted, data))
                .filter(blocks -> Blocks.digest(seals) == entry.digest() && blocks.isIntact());
        if (intact.isEmpty()) {
            markDamaged(view, extent);
        }
        return intact;
    }

    /** Writes within one extent. Only a whole extent repairs damage. */
    public void write(int view, long firstBlock, Blocks blocks) {
        int extent = geometry.extentOf(firstBlock);
        Extent old = maps.get(view, extent);
        int within = (int) (firstBlock - geometry.firstBlockOf(extent));
        boolean isWhole = blocks.count() == geometry.extentBlocks();
        byte[] seals = files.seals(isWhole ? 0 : old.slot()).clone();
        boolean isSound = isWhole || Blocks.digest(seals) == old.digest();
        System.arraycopy(blocks.seals(), 0, seals, within * Blocks.SEAL_BYTES, blocks.seals().length);
        long digest = isSound ? Blocks.digest(seals) : Blocks.DAMAGED;
        int slot = old.slot();
        if (digest == Blocks.EMPTY) {
            sparse.empty(slot);
            slot = 0;
        } else if (isWhole) {
            slot = view == LIVE ? fullSlot(blocks) : snapshotSlot(extent, blocks);
            sparse.replace(old.slot());
        } else {
            if (view != LIVE || slot == 0) {
                slot = privateSlot(slot, seals);
            } else if (!slots.isExclusive(slot)) {
                saveForSnapshots(extent, slot, within, blocks.count());
            }
            files.setSeals(slot, seals, within, blocks.count());
            files.setData(slot, within, blocks.data());
        }
        point(view, extent, old, new Extent(slot, digest));
        if (journal.uncommittedBytes() > MAX_UNCOMMITTED_BYTES) {
            commit();
        }
    }

    private void point(int view, int extent, Extent old, Extent entry) {
        if (view == LIVE) {
            liveExtents += Integer.signum(entry.slot()) - Integer.signum(old.slot());
        }
        maps.set(view, extent, entry);
    }

    private int fullSlot(Blocks extent) {
        int slot = sparse.takeFull();
        if (extent.data().length > 0) {
            files.fill(slot, extent.data());
        }
        files.setSeals(slot, extent.seals(), 0, extent.count());
        return slot;
    }

    /** Replaces a slot by a full one with the same data, which nothing else refers to. */
    private int privateSlot(int old, byte[] seals) {
        if (old == 0) {
            return fullSlot(new Blocks(seals, new byte[0]));
        }
        commit();
        // Without its data the slot fails its checksums, and is repaired like any other damage.
        int slot = fullSlot(
                new Blocks(seals, sparse.data(old, 0, geometry.extentBlocks()).orElse(new byte[0])));
        sparse.replace(old);
        return slot;
    }

    /**
     * A snapshot that is rebuilt from another replica borrows from the live volume, if they share most of the extent.
     */
    private int snapshotSlot(int extent, Blocks blocks) {
        int live = maps.get(LIVE, extent).slot();
        byte[] liveSeals = files.seals(live);
        long changed = IntStream.range(0, blocks.count())
                .filter(i -> !blocks.isHole(i) && !blocks.hasSeal(i, liveSeals))
                .count();
        if (live == 0 || changed > blocks.count() / 2 || !isReadable(LIVE, extent)) {
            return fullSlot(blocks);
        }
        allowSparseSlots();
        return sparse.takeSparse(blocks, live);
    }

    /** Lets the live volume overwrite a range of its slot without changing any snapshot. */
    private void saveForSnapshots(int extent, int live, int first, int count) {
        allowSparseSlots();
        Set<Integer> borrowers = new LinkedHashSet<>();
        int replacement = 0;
        for (int snapshot : label.snapshots().stream().sorted().toList()) {
            Extent entry = maps.get(snapshot, extent);
            if (entry.slot() != live) {
                borrowers.add(entry.slot());
                continue;
            }
            if (replacement == 0) {
                replacement = sparse.takeSparse(new Blocks(files.seals(live), new byte[0]), live);
                borrowers.add(replacement);
            } else {
                slots.use(replacement);
            }
            sparse.replace(live);
            maps.set(snapshot, extent, new Extent(replacement, entry.digest()));
        }
        sparse.save(live, first, count, borrowers);
    }

    /**
     * The checkpoint puts the version into the label's file, which an earlier release reads before it replays the
     * journal.
     */
    private void allowSparseSlots() {
        if (label.version() != Label.SPARSE_VERSION) {
            label = new Label(Label.SPARSE_VERSION, label.identity(), label.epoch(), label.snapshots());
            relabel(label.epoch(), label.snapshots());
            checkpoint();
        }
    }

    /** Turns a range into holes. It may span several extents. */
    public void erase(long firstBlock, int count) {
        long end = firstBlock + count;
        for (long block = firstBlock; block < end; block += geometry.blocksLeftInExtent(block)) {
            if (!maps.get(LIVE, geometry.extentOf(block)).equals(Extent.ABSENT)) {
                write(LIVE, block, Blocks.holes((int) Math.min(end - block, geometry.blocksLeftInExtent(block))));
            }
        }
    }

    /**
     * Gives an extent the content with this digest without a transfer. Returns false if that needs data which no view
     * has.
     */
    public boolean adopt(int view, int extent, long digest) {
        if (digest == Blocks.DAMAGED) {
            markDamaged(view, extent);
            return true;
        }
        if (digest == Blocks.EMPTY) {
            write(view, geometry.firstBlockOf(extent), Blocks.holes(geometry.extentBlocks()));
            return true;
        }
        for (int other : views()) {
            Extent entry = maps.get(other, extent);
            Optional<Blocks> content = entry.digest() == digest ? readWhole(other, extent) : Optional.empty();
            if (content.isEmpty()) {
                continue;
            }
            if (view == LIVE && sparse.isSparse(entry.slot())) {
                write(LIVE, geometry.firstBlockOf(extent), content.get());
            } else {
                Extent old = maps.get(view, extent);
                slots.use(entry.slot());
                sparse.replace(old.slot());
                point(view, extent, old, entry);
            }
            return true;
        }
        return false;
    }

    private void markDamaged(int view, int extent) {
        maps.set(view, extent, maps.get(view, extent).damaged());
    }

    private boolean isReadable(int view, int extent) {
        return readWhole(view, extent).isPresent();
    }

    private Optional<Blocks> readWhole(int view, int extent) {
        return read(view, geometry.firstBlockOf(extent), geometry.extentBlocks());
    }

    /** Verifies an extent in all views, and returns the number of intact slots. */
    public int verify(int extent) {
        Set<Extent> sound = new HashSet<>();
        for (int view : views()) {
            Extent entry = maps.get(view, extent);
            if (entry.slot() != 0 && !sound.contains(entry) && isReadable(view, extent)) {
                sound.add(entry);
            }
        }
        return sound.size();
    }

    /** Returns the digests, possibly without trailing empty extents. */
    public long[] digests(int view, int firstExtent, int count) {
        commit();
        return maps.committed(view, firstExtent, Math.clamp(maps.end(view) - (long) firstExtent, 0, count)).stream()
                .mapToLong(Extent::digest)
                .toArray();
    }

    /** Takes a snapshot, replacing any with this id. */
    public void cut(int snapshot) {
        remove(snapshot);
        maps.copy(LIVE, snapshot);
        maps.forEachSlot(snapshot, slots::use);
        add(snapshot);
    }

    /** Removes all other snapshots, and creates missing ones empty. */
    public void keep(List<Integer> snapshots) {
        label.snapshots().stream().filter(each -> !snapshots.contains(each)).forEach(this::remove);
        for (int snapshot : snapshots) {
            if (!has(snapshot)) {
                maps.delete(snapshot); // left over from an interrupted snapshot
                add(snapshot);
            }
        }
    }

    private void add(int snapshot) {
        relabel(
                label.epoch(),
                Stream.concat(label.snapshots().stream(), Stream.of(snapshot)).toList());
    }

    private void remove(int snapshot) {
        commit();
        if (has(snapshot)) {
            maps.forEachSlot(snapshot, sparse::empty);
            relabel(
                    label.epoch(),
                    label.snapshots().stream().filter(each -> each != snapshot).toList());
            checkpoint();
        }
        maps.delete(snapshot);
    }

    private void relabel(long epoch, List<Integer> snapshots) {
        label = new Label(label.version(), label.identity(), epoch, snapshots);
        journal.add(Disk.LABEL, 0, label.toBytes());
        commit();
    }

    public void commit() {
        commit(() -> {});
    }

    /** Commits, and runs the callback as soon as the changes are durable. */
    public void commit(Runnable last) {
        files.beforeCommit();
        journal.commit(last);
        maps.afterCommit();
        files.afterCommit();
        locations.afterCommit();
        if (journal.isFull() || slots.wantCheckpoint()) {
            checkpoint();
        }
    }

    private void checkpoint() {
        journal.checkpoint();
        slots.afterCheckpoint(files::discard);
    }
}
