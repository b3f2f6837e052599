// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.nio.ByteBuffer;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Generates data of which one byte costs about as much to regenerate as its whole chunk.
 *
 * <p>Argon2id derives the start of a chunk. Its own long output is a hash chain, which a prover could resume from a few stored
 * values. The chunk is therefore expanded by a pass in which every step reads and changes a word at a data-dependent position.
 */
final class Chunks {
    private static final int ARGON_KIB = 8;
    private static final int KEY_WORDS = 8;

    /** The multiplier of SplitMix64. */
    private static final long MULTIPLIER = 0xbf58476d1ce4e5b9L;

    private Chunks() {}

    /** Overwrites {@code words}, whose length is a power of two, with a chunk. */
    static void generate(byte[] seed, long index, long[] words) {
        long[] key = key(seed, index);
        long state = 0;
        for (int i = 0; i < words.length; i++) {
            state = mix(state + key[i & (KEY_WORDS - 1)]);
            words[i] = state;
        }
        int mask = words.length - 1;
        for (int i = 0; i < words.length; i++) {
            int other = (int) state & mask;
            state = mix(state + words[other]);
            words[other] ^= state;
            state = mix(state + words[i]);
            words[i] ^= state;
        }
    }

    /** Words are stored in little-endian order. */
    static byte byteAt(long[] words, int offset) {
        return (byte) (words[offset / Long.BYTES] >>> (offset % Long.BYTES * Byte.SIZE));
    }

    private static long mix(long value) {
        long product = value * MULTIPLIER;
        return product ^ (product >>> Integer.SIZE);
    }

    private static long[] key(byte[] seed, long index) {
        Argon2BytesGenerator argon = new Argon2BytesGenerator();
        argon.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withMemoryAsKB(ARGON_KIB)
                .withIterations(1)
                .withParallelism(1)
                .withSalt(ByteBuffer.allocate(Long.BYTES).putLong(index).array())
                .build());
        byte[] bytes = new byte[KEY_WORDS * Long.BYTES];
        argon.generateBytes(seed, bytes);
        long[] key = new long[KEY_WORDS];
        ByteBuffer.wrap(bytes).asLongBuffer().get(key);
        return key;
    }
}
