// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.state;

/** The SSTORE cases of EIP-2200, with their cost on a warm slot and their refund under EIP-3529. */
public enum StorageWrite {
    UNCHANGED(100, 0),
    /** The transaction first changes a zero slot. */
    SET(20_000, 0),
    CHANGED(2_900, 0),
    CLEARED(2_900, 4_800),
    /** The transaction has already changed the slot. */
    CHANGED_AGAIN(100, 0),
    CLEARED_AGAIN(100, 4_800),
    /** A cleared slot gets a new value. */
    UNCLEARED(100, -4_800),
    /** The original zero is restored. */
    RESTORED_ZERO(100, 19_900),
    /** The original nonzero value is restored. */
    RESTORED(100, 2_800),
    /** A cleared slot gets its original value. */
    RESTORED_AND_UNCLEARED(100, -2_000);

    private final int gas;
    private final int refund;

    StorageWrite(int gas, int refund) {
        this.gas = gas;
        this.refund = refund;
    }

    public int gas() {
        return gas;
    }

    public int refund() {
        return refund;
    }

    static StorageWrite of(StorageTable table, int slot, long[] words, int at) {
        if (table.valueIs(slot, words, at)) {
            return UNCHANGED;
        }
        boolean becomesZero = (words[at] | words[at + 1] | words[at + 2] | words[at + 3]) == 0;
        if (table.valueIsOriginal(slot)) {
            return table.originalIsZero(slot) ? SET : becomesZero ? CLEARED : CHANGED;
        }
        boolean restores = table.originalIs(slot, words, at);
        if (table.originalIsZero(slot)) {
            return restores ? RESTORED_ZERO : CHANGED_AGAIN;
        }
        if (table.valueIsZero(slot)) {
            return restores ? RESTORED_AND_UNCLEARED : UNCLEARED;
        }
        return becomesZero ? CLEARED_AGAIN : restores ? RESTORED : CHANGED_AGAIN;
    }
}
