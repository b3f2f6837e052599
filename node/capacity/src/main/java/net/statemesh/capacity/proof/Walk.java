// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import net.statemesh.machine.Sha256;

/** Reads single bytes, each at a position that depends on all earlier ones, so that they cannot be regenerated in parallel. */
final class Walk {
    private final Medium medium;
    private final long chunks;
    private final byte[] seed;

    Walk(Medium medium, long chunks, byte[] seed) {
        this.medium = medium;
        this.chunks = chunks;
        this.seed = seed;
    }

    byte[] read(Store store) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        byte[] values = new byte[medium.reads];
        byte[] state = seed;
        for (int i = 0; i < values.length; i++) {
            values[i] = store.read(position(state));
            digest.update(values[i]);
            state = digest.digest(state);
        }
        return values;
    }

    /** Regenerates the chunks of a random sample of the reads. */
    boolean verify(byte[] dataSeed, byte[] values, SecureRandom random) {
        MessageDigest digest = Sha256.newDigest();
        long[] positions = new long[medium.reads];
        byte[] state = seed;
        for (int i = 0; i < positions.length; i++) {
            positions[i] = position(state);
            digest.update(values[i]);
            state = digest.digest(state);
        }
        long[] words = medium.newChunk();
        return random.ints(medium.samples, 0, medium.reads).allMatch(i -> {
            Chunks.generate(dataSeed, positions[i] / medium.chunkBytes, words);
            return Chunks.byteAt(words, (int) (positions[i] % medium.chunkBytes)) == values[i];
        });
    }

    private long position(byte[] state) {
        return Long.remainderUnsigned(ByteBuffer.wrap(state).getLong(), chunks * medium.chunkBytes);
    }
}
