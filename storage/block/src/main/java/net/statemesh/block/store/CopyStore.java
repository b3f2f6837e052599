// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import net.statemesh.block.store.ExtentMaps.Extent;

/**
 * One copy of a volume. A view is the volume as it is now, or a snapshot; views share the slots of extents in which they do not differ. Small writes go
 * through the journal; a whole extent goes to a fresh slot, and is written once. Changes last from {@link #commit} on. One thread at a time.
 */
public final class CopyStore {
    /** The view that is written; snapshots count from 1. */
    public static final int LIVE = 0;

    /** What a label holds, and a slot's count of users. */
    public static final int MAX_SNAPSHOTS = 100;

    private static final int MAX_UNCOMMITTED_BYTES = 1 << 20;

    private final Disk disk;
    private final Geometry geometry;
    private final Journal journal;
    private final ExtentMaps maps;
    private final Slots slots = new Slots();
    private final Map<Integer, byte[]> uncommittedSeals = new HashMap<>();
    private Label label;
    private boolean hasUnsyncedSlots;

    /** Opens what the disk holds, or begins an empty copy. */
    public CopyStore(Disk disk, Geometry geometry, LongSupplier random) {
        Label.requireVersion(disk);
        this.disk = disk;
        this.geometry = geometry;
        journal = new Journal(disk, geometry, random);
        maps = new ExtentMaps(disk, journal);
        label = Label.read(disk).orElseGet(() -> {
            disk.delete(Disk.FIRST_MAP + LIVE); // of a copy that was half removed
            return new Label(random.getAsLong(), 0, List.of());
        });
        views().forEach(view -> maps.forEachSlot(view, slots::use));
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

    /** In whole extents, those of snapshots included. */
    public long usedBytes() {
        return (long) slots.count() * geometry.extentBytes();
    }

    public boolean has(int view) {
        return view == LIVE || label.snapshots().contains(view);
    }

    private List<Integer> views() {
        return Stream.concat(Stream.of(LIVE), label.snapshots().stream()).toList();
    }

    /** Within one extent; empty when that is damaged, which its digest says from then on. */
    public Optional<Blocks> read(int view, long firstBlock, int count) {
        int extent = geometry.extentOf(firstBlock);
        Extent entry = maps.get(view, extent);
        if (entry.slot() == 0 || entry.isDamaged()) {
            return entry.isDamaged() ? Optional.empty() : Optional.of(Blocks.holes(count));
        }
        if (uncommittedSeals.containsKey(entry.slot())) {
            commit();
        }
        int within = (int) (firstBlock - geometry.firstBlockOf(extent));
        byte[] seals = seals(entry.slot());
        Blocks blocks = new Blocks(
                Arrays.copyOfRange(seals, within * Blocks.SEAL_BYTES, (within + count) * Blocks.SEAL_BYTES),
                disk.read(Disk.DATA, dataAt(entry.slot(), within), count * geometry.blockBytes()));
        if (Blocks.digest(seals) == entry.digest() && blocks.isIntact()) {
            return Optional.of(blocks);
        }
        markDamaged(view, extent);
        return Optional.empty();
    }

    /** Within one extent. Only a whole one mends damage. */
    public void write(int view, long firstBlock, Blocks blocks) {
        int extent = geometry.extentOf(firstBlock);
        Extent old = maps.get(view, extent);
        int within = (int) (firstBlock - geometry.firstBlockOf(extent));
        boolean isWhole = blocks.count() == geometry.extentBlocks();
        byte[] seals = seals(isWhole ? 0 : old.slot());
        boolean isSound = isWhole || Blocks.digest(seals) == old.digest();
        System.arraycopy(blocks.seals(), 0, seals, within * Blocks.SEAL_BYTES, blocks.seals().length);
        long digest = isSound ? Blocks.digest(seals) : Blocks.DAMAGED;
        if (digest == Blocks.EMPTY) {
            slots.empty(old.slot());
            maps.set(view, extent, Extent.ABSENT);
            return;
        }
        int slot = old.slot();
        if (isWhole) {
            slot = freshSlot(slot, seals, blocks.data());
        } else {
            if (!slots.isExclusive(slot)) {
                slot = freshSlot(
                        slot,
                        seals,
                        slot == 0 ? new byte[0] : disk.read(Disk.DATA, dataAt(slot, 0), geometry.extentBytes()));
            }
            journal.add(Disk.SEALS, sealAt(slot, within), blocks.seals());
            journal.add(Disk.DATA, dataAt(slot, within), blocks.data());
        }
        uncommittedSeals.put(slot, seals);
        maps.set(view, extent, new Extent(slot, digest));
        if (journal.uncommittedBytes() > MAX_UNCOMMITTED_BYTES) {
            commit();
        }
    }

    private int freshSlot(int replaced, byte[] seals, byte[] data) {
        int slot = slots.take();
        slots.replace(replaced);
        if (data.length > 0) {
            disk.write(Disk.DATA, dataAt(slot, 0), data);
            hasUnsyncedSlots = true;
        }
        journal.add(Disk.SEALS, sealAt(slot, 0), seals);
        return slot;
    }

    /** Makes holes, in any number of extents. */
    public void erase(long firstBlock, int count) {
        long end = firstBlock + count;
        for (long block = firstBlock; block < end; block += geometry.blocksLeftInExtent(block)) {
            if (!maps.get(LIVE, geometry.extentOf(block)).equals(Extent.ABSENT)) {
                write(LIVE, block, Blocks.holes((int) Math.min(end - block, geometry.blocksLeftInExtent(block))));
            }
        }
    }

    /** Gives a view the content with this digest, if that needs no data from elsewhere: another view has it, or it is none. */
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
            if (entry.digest() == digest && isReadable(other, extent)) {
                slots.use(entry.slot());
                slots.replace(maps.get(view, extent).slot());
                maps.set(view, extent, entry);
                return true;
            }
        }
        return false;
    }

    private void markDamaged(int view, int extent) {
        maps.set(view, extent, maps.get(view, extent).damaged());
    }

    private boolean isReadable(int view, int extent) {
        return read(view, geometry.firstBlockOf(extent), geometry.extentBlocks())
                .isPresent();
    }

    /** Reads an extent in all views, so that damage shows in its digests; how many slots that were. */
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

    /** Empty ones at the end may be left out. */
    public long[] digests(int view, int firstExtent, int count) {
        commit();
        return maps.committed(view, firstExtent, Math.clamp(maps.end(view) - (long) firstExtent, 0, count)).stream()
                .mapToLong(Extent::digest)
                .toArray();
    }

    /** Lets this snapshot be what the volume is now, whatever it was before. */
    public void cut(int snapshot) {
        remove(snapshot);
        maps.copy(LIVE, snapshot);
        maps.forEachSlot(snapshot, slots::use);
        add(snapshot);
    }

    /** Removes all other snapshots; those that are missing begin empty. */
    public void keep(List<Integer> snapshots) {
        label.snapshots().stream().filter(each -> !snapshots.contains(each)).forEach(this::remove);
        for (int snapshot : snapshots) {
            if (!has(snapshot)) {
                maps.delete(snapshot); // a cut that did not end may have left it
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
            maps.forEachSlot(snapshot, slots::empty);
            relabel(
                    label.epoch(),
                    label.snapshots().stream().filter(each -> each != snapshot).toList());
            checkpoint();
        }
        maps.delete(snapshot);
    }

    private void relabel(long epoch, List<Integer> snapshots) {
        label = new Label(label.identity(), epoch, snapshots);
        journal.add(Disk.LABEL, 0, label.toBytes());
        commit();
    }

    public void commit() {
        commit(() -> {});
    }

    /** Tells as soon as the changes last: whoever waits for that need not wait for the rest of the work. */
    public void commit(Runnable last) {
        if (hasUnsyncedSlots) {
            disk.sync(Disk.DATA); // before any record points there
            hasUnsyncedSlots = false;
        }
        journal.commit(last);
        maps.afterCommit();
        uncommittedSeals.clear();
        if (journal.isFull() || slots.wantCheckpoint()) {
            checkpoint();
        }
    }

    private void checkpoint() {
        journal.checkpoint();
        slots.afterCheckpoint(slot -> disk.discard(Disk.DATA, dataAt(slot, 0), geometry.extentBytes()));
    }

    private byte[] seals(int slot) {
        int length = geometry.extentBlocks() * Blocks.SEAL_BYTES;
        byte[] known = slot == 0 ? new byte[length] : uncommittedSeals.get(slot);
        return known != null ? known : disk.read(Disk.SEALS, sealAt(slot, 0), length);
    }

    private long dataAt(int slot, int block) {
        return (geometry.firstBlockOf(slot - 1) + block) * geometry.blockBytes();
    }

    private long sealAt(int slot, int block) {
        return (geometry.firstBlockOf(slot - 1) + block) * Blocks.SEAL_BYTES;
    }
}
