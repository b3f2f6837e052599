// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.crypto;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Keccak-256 with a table of the latest hashes of 64 bytes: contracts hash the key of a mapping each time they look at it. The whole input is
 * compared, so that nobody can plant a wrong hash; whoever makes entries collide loses no more than the table's use. One thread at a time.
 */
public final class RecentHashes {
    private static final int ENTRIES = 1 << 12;
    private static final int INDEX_SHIFT = 64 - 12;
    private static final int INPUT_LONGS = 8;
    private static final int INPUT_BYTES = INPUT_LONGS * Long.BYTES;
    private static final int HASH_LONGS = 4;
    private static final int ENTRY_LONGS = INPUT_LONGS + HASH_LONGS;
    /** A hash found is worth so many that were not. */
    private static final int MISSES_PER_HIT = 4;

    private static final int MOST_CREDIT = 1 << 10;
    private static final int FIRST_CREDIT = 1 << 8;
    private static final int SECOND_CREDIT = 1 << 6;
    /** Hashes during which a table that did not help is left alone. */
    private static final int PAUSE = 1 << 10;

    private static final long SPREAD = 0x9e3779b97f4a7c15L;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final long[] state = new long[KeccakPermutation.LANES];
    private final long[] scratch = new long[KeccakPermutation.LANES];
    /** Input, then hash; made when it is needed first. */
    private long[] entries = {};

    private int credit = FIRST_CREDIT;
    private int pause;

    /** Writes the hash as a word to {@code out}, the least significant long first. */
    public void hash(byte[] input, int offset, int length, long[] out, int at) {
        if (length == INPUT_BYTES && pause == 0) {
            hashKey(input, offset, out, at);
        } else {
            pause -= pause == 0 ? 0 : 1;
            hashAnew(input, offset, length, out, at);
        }
    }

    private void hashKey(byte[] input, int offset, long[] out, int at) {
        if (entries.length == 0) {
            entries = new long[ENTRIES * ENTRY_LONGS];
        }
        long mixed = 0;
        for (int i = 0; i < INPUT_LONGS; i++) {
            mixed = Long.rotateLeft(mixed, 11) ^ limb(input, offset, i);
        }
        int entry = (int) ((mixed * SPREAD) >>> INDEX_SHIFT) * ENTRY_LONGS;
        long different = 0;
        for (int i = 0; i < INPUT_LONGS; i++) {
            different |= limb(input, offset, i) ^ entries[entry + i];
        }
        int hash = entry + INPUT_LONGS;
        // an entry that nobody has written has a hash of zeros
        if (different != 0 || entries[hash] == 0) {
            hashAnew(input, offset, INPUT_BYTES, out, at);
            for (int i = 0; i < INPUT_LONGS; i++) {
                entries[entry + i] = limb(input, offset, i);
            }
            System.arraycopy(out, at, entries, hash, HASH_LONGS);
            credit--;
            if (credit == 0) {
                credit = SECOND_CREDIT;
                pause = PAUSE;
            }
        } else {
            credit = Math.min(credit + MISSES_PER_HIT, MOST_CREDIT);
            System.arraycopy(entries, hash, out, at, HASH_LONGS);
        }
    }

    private static long limb(byte[] input, int offset, int number) {
        return (long) LONGS.get(input, offset + number * Long.BYTES);
    }

    private void hashAnew(byte[] input, int offset, int length, long[] out, int at) {
        Arrays.fill(state, 0);
        Keccak256.absorb(input, offset, length, state, scratch);
        for (int i = 0; i < HASH_LONGS; i++) {
            out[at + i] = Long.reverseBytes(state[HASH_LONGS - 1 - i]);
        }
    }
}
