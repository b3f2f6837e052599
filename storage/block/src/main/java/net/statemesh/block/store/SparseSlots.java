// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Lets a snapshot store only the blocks in which it differs from the live volume. A sparse slot has the seals of a
 * whole extent, but borrows the data of unchanged blocks from the same position in other slots. Before the live volume
 * overwrites a borrowed block, the block is saved to a sparse slot. The live volume never uses a sparse slot, so it
 * stays contiguous, and removing a snapshot moves no data. This class is not thread-safe.
 */
final class SparseSlots {
    private final Geometry geometry;
    private final Slots slots;
    private final SlotFiles files;
    private final Locations locations;
    private final BitSet sparse = new BitSet();

    /**
     * Slots whose row was damaged when the replica was opened. Their lenders are not counted, so the row is never read
     * again.
     */
    private final BitSet unreadable = new BitSet();

    SparseSlots(Geometry geometry, Slots slots, SlotFiles files, Locations locations) {
        this.geometry = geometry;
        this.slots = slots;
        this.files = files;
        this.locations = locations;
    }

    /**
     * Counts a snapshot's use of a slot while the replica is opened. The slots of the live volume must be counted
     * first.
     */
    void load(int slot) {
        boolean isFirstUse = !slots.isUsed(slot);
        reference(slot, () -> slots.use(slot));
        if (isFirstUse && locations.has(slot)) {
            sparse.set(slot);
            locations
                    .get(slot)
                    .ifPresentOrElse(
                            row -> lenders(slot, row).forEach(lender -> reference(lender, () -> slots.borrow(lender))),
                            () -> unreadable.set(slot));
        }
    }

    private void reference(int slot, Runnable count) {
        boolean isNew = !slots.isReferenced(slot);
        count.run();
        if (isNew) {
            slots.addBlocks(
                    slot, locations.get(slot).map(row -> ownBlocks(slot, row)).orElse(geometry.extentBlocks()));
        }
    }

    boolean isSparse(int slot) {
        return sparse.get(slot);
    }

    int takeFull() {
        int slot = take();
        locations.clear(slot);
        slots.addBlocks(slot, geometry.extentBlocks());
        return slot;
    }

    private int take() {
        int slot = slots.take();
        sparse.clear(slot);
        unreadable.clear(slot);
        return slot;
    }

    /**
     * Takes a sparse slot for {@code extent}. It borrows the blocks that {@code lender} has too, and only the others
     * need data.
     */
    int takeSparse(Blocks extent, int lender) {
        int slot = take();
        byte[] lent = files.seals(lender);
        int[] row = new int[extent.count()];
        for (int i = 0; i < row.length; i++) {
            if (extent.isHole(i)) {
                continue;
            }
            row[i] = extent.hasSeal(i, lent) ? lender : slot;
            if (row[i] == slot) {
                int bytes = geometry.blockBytes();
                files.setData(slot, i, Arrays.copyOfRange(extent.data(), i * bytes, (i + 1) * bytes));
            }
        }
        sparse.set(slot);
        slots.addBlocks(slot, ownBlocks(slot, row));
        files.setSeals(slot, extent.seals(), 0, row.length);
        setRow(slot, new int[0], row);
        return slot;
    }

    /**
     * Saves the borrowed blocks in a range of the live slot, which is about to be overwritten. Each block is saved
     * once, for the oldest snapshot that needs it. Short-lived snapshots, such as those of backups, therefore leave
     * nothing behind for older ones.
     *
     * @param candidates the distinct slots that snapshots use for this extent, oldest first
     */
    void save(int live, int first, int count, Collection<Integer> candidates) {
        int[] savedIn = new int[count];
        for (int slot : candidates) {
            int[] before = row(slot).orElseGet(() -> new int[geometry.extentBlocks()]);
            int[] row = before.clone();
            for (int i = first; i < first + count; i++) {
                if (row[i] != live) {
                    continue;
                }
                if (savedIn[i - first] == 0) {
                    savedIn[i - first] = slot;
                    files.setData(slot, i, files.data(live, i, 1));
                    slots.addBlocks(slot, 1);
                }
                row[i] = savedIn[i - first];
            }
            if (!Arrays.equals(row, before)) {
                setRow(slot, before, row);
            }
        }
    }

    /** Reads committed data. Empty if the slot's locations are damaged. */
    Optional<byte[]> data(int slot, int first, int count) {
        if (!isSparse(slot)) {
            return Optional.of(files.data(slot, first, count));
        }
        return row(slot).map(row -> {
            byte[] data = new byte[count * geometry.blockBytes()];
            int start = first;
            while (start < first + count) {
                int end = start + 1;
                while (end < first + count && row[end] == row[start]) {
                    end++;
                }
                if (row[start] != 0) {
                    byte[] run = files.data(row[start], start, end - start);
                    System.arraycopy(run, 0, data, (start - first) * geometry.blockBytes(), run.length);
                }
                start = end;
            }
            return data;
        });
    }

    /** Ends one view's use of a slot, whose disk space is likely to be needed again. */
    void replace(int slot) {
        slots.replace(slot);
        stopBorrowingIfUnused(slot);
    }

    /** Ends one view's use of a slot, whose disk space can go back to the file system. */
    void empty(int slot) {
        slots.empty(slot);
        stopBorrowingIfUnused(slot);
    }

    /** The lenders of a row that was damaged meanwhile stay taken until the replica is opened again. */
    private void stopBorrowingIfUnused(int slot) {
        if (!slots.isUsed(slot)) {
            row(slot).ifPresent(row -> lenders(slot, row).forEach(slots::stopBorrowing));
        }
    }

    private Optional<int[]> row(int slot) {
        return isSparse(slot) && !unreadable.get(slot) ? locations.get(slot) : Optional.empty();
    }

    private void setRow(int slot, int[] before, int[] row) {
        locations.set(slot, row);
        lenders(slot, row).forEach(slots::borrow);
        lenders(slot, before).forEach(slots::stopBorrowing);
    }

    private static IntStream lenders(int slot, int[] row) {
        return Arrays.stream(row).filter(each -> each != 0 && each != slot).distinct();
    }

    private static int ownBlocks(int slot, int[] row) {
        return (int) Arrays.stream(row).filter(each -> each == slot).count();
    }
}
