// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;

/** How many views use each slot. One that is given up stays taken until a checkpoint: until then the journal may redo a write into it. */
final class Slots {
    private static final int MAX_WAITING = 64;

    private final BitSet taken = new BitSet();
    private final List<Integer> replaced = new ArrayList<>();
    private final List<Integer> emptied = new ArrayList<>();
    private byte[] users = new byte[0];
    private int count;

    int take() {
        int slot = taken.nextClearBit(1);
        use(slot);
        return slot;
    }

    void use(int slot) {
        if (slot >= users.length) {
            users = Arrays.copyOf(users, 2 * slot);
        }
        count += users[slot]++ == 0 ? 1 : 0;
        taken.set(slot);
    }

    boolean isExclusive(int slot) {
        return slot != 0 && users[slot] == 1;
    }

    /** Another slot took its place; its room is kept for the next that needs one. */
    void replace(int slot) {
        giveUp(slot, replaced);
    }

    /** Its room goes back to the file system. */
    void empty(int slot) {
        giveUp(slot, emptied);
    }

    private void giveUp(int slot, List<Integer> waiting) {
        if (slot != 0 && --users[slot] == 0) {
            waiting.add(slot);
            count--;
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

    int count() {
        return count;
    }
}
