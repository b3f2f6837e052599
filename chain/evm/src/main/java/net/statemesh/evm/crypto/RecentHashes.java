// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.crypto;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Computes Keccak-256 and caches the hashes of 64-byte inputs, because contracts hash a mapping's key on every access.
 * A lookup compares the whole input, so forced collisions cause only misses, never a wrong hash. Not thread-safe.
 */
public final class RecentHashes {
    private static final int ENTRIES = 1 << 12;
    private static final int INDEX_SHIFT = 64 - 12;
    private static final int INPUT_LONGS = 8;
    private static final int INPUT_BYTES = INPUT_LONGS * Long.BYTES;
    private static final int HASH_LONGS = 4;
    private static final int ENTRY_LONGS = INPUT_LONGS + HASH_LONGS;
    /** The credit that a hit earns. A miss costs one. */
    private static final int MISSES_PER_HIT = 4;

    private static final int MOST_CREDIT = 1 << 10;
    private static final int FIRST_CREDIT = 1 << 8;
    private static final int CREDIT_AFTER_PAUSE = 1 << 6;
    /** The number of hashes that bypass the cache when its credit runs out. */
    private static final int PAUSE = 1 << 10;

    private static final long SPREAD = 0x9e3779b97f4a7c15L;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final long[] state = new long[KeccakPermutation.LANES];
    private final long[] scratch = new long[KeccakPermutation.LANES];
    /** Each input followed by its hash, allocated on first use. */
    private long[] entries = {};

    private int credit = FIRST_CREDIT;
    private int pause;

    /** Writes the hash to {@code out}, least significant limb first. */
    public void hash(byte[] input, int offset, int length, long[] out, int at) {
        if (length == INPUT_BYTES && pause == 0) {
            hashKey(input, offset, out, at);
        } else {
            pause -= pause == 0 ? 0 : 1;
            hashUncached(input, offset, length, out, at);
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
        // an unused entry has a zero hash
        if (different != 0 || entries[hash] == 0) {
            hashUncached(input, offset, INPUT_BYTES, out, at);
            for (int i = 0; i < INPUT_LONGS; i++) {
                entries[entry + i] = limb(input, offset, i);
            }
            System.arraycopy(out, at, entries, hash, HASH_LONGS);
            credit--;
            if (credit == 0) {
                credit = CREDIT_AFTER_PAUSE;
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

    private void hashUncached(byte[] input, int offset, int length, long[] out, int at) {
        Arrays.fill(state, 0);
        Keccak256.absorb(input, offset, length, state, scratch);
        for (int i = 0; i < HASH_LONGS; i++) {
            out[at + i] = Long.reverseBytes(state[HASH_LONGS - 1 - i]);
        }
    }
}
