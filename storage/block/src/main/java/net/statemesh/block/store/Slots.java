// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Counts the views that use each slot, and the {@linkplain SparseSlots sparse slots} that borrow blocks from it. A slot
 * that has neither stays taken until a checkpoint, because until then the journal may replay a write into it. The
 * counts are rebuilt when the replica opens, and are not thread-safe.
 */
final class Slots {
    private static final int MAX_WAITING = 64;

    private final BitSet taken = new BitSet();
    private final List<Integer> replaced = new ArrayList<>();
    private final List<Integer> emptied = new ArrayList<>();
    private byte[] users = new byte[0];
    private byte[] borrowers = new byte[0];
    private short[] blocks = new short[0];
    private long totalBlocks;

    int take() {
        int slot = taken.nextClearBit(1);
        use(slot);
        return slot;
    }

    void use(int slot) {
        reference(slot);
        users[slot]++;
    }

    void borrow(int slot) {
        reference(slot);
        borrowers[slot]++;
    }

    private void reference(int slot) {
        if (slot >= users.length) {
            users = Arrays.copyOf(users, 2 * slot);
            borrowers = Arrays.copyOf(borrowers, 2 * slot);
            blocks = Arrays.copyOf(blocks, 2 * slot);
        }
        taken.set(slot);
    }

    boolean isUsed(int slot) {
        return slot < users.length && users[slot] != 0;
    }

    boolean isReferenced(int slot) {
        return slot < users.length && (users[slot] != 0 || borrowers[slot] != 0);
    }

    boolean isExclusive(int slot) {
        return slot != 0 && users[slot] == 1 && borrowers[slot] == 0;
    }

    /** Ends one view's use. A slot that becomes free keeps its disk space for reuse. */
    void replace(int slot) {
        giveUp(slot, users, replaced);
    }

    /** Ends one view's use. A slot that becomes free is discarded at the next checkpoint. */
    void empty(int slot) {
        giveUp(slot, users, emptied);
    }

    void stopBorrowing(int slot) {
        giveUp(slot, borrowers, emptied);
    }

    private void giveUp(int slot, byte[] references, List<Integer> waiting) {
        if (slot == 0) {
            return;
        }
        references[slot]--;
        if (!isReferenced(slot)) {
            waiting.add(slot);
            addBlocks(slot, -blocks[slot]);
        }
    }

    boolean wantCheckpoint() {
        return !emptied.isEmpty() || replaced.size() >= MAX_WAITING;
    }

    void afterCheckpoint(IntConsumer discard) {
        emptied.forEach(discard::accept);
        emptied.forEach(taken::clear);
        replaced.forEach(taken::clear);
        emptied.clear();
        replaced.clear();
    }

    /** Records that a slot holds the data of {@code count} more blocks. */
    void addBlocks(int slot, int count) {
        blocks[slot] = (short) (blocks[slot] + count);
        totalBlocks += count;
    }

    long totalBlocks() {
        return totalBlocks;
    }
}
