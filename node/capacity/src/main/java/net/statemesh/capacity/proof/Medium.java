// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.util.Locale;

/** Where a prover stores data. A disk allows fewer reads in the same time, so its chunks take longer to regenerate. */
enum Medium {
    MEMORY(1 << 20, 16_384, 48),
    DISK(4 << 20, 1024, 24);

    final int chunkBytes;

    /** The number of dependent reads in a {@link Walk}. */
    final int reads;

    /** The number of reads that the verifier checks. */
    final int samples;

    Medium(int chunkBytes, int reads, int samples) {
        this.chunkBytes = chunkBytes;
        this.reads = reads;
        this.samples = samples;
    }

    long[] newChunk() {
        return new long[chunkBytes / Long.BYTES];
    }

    String noun() {
        return name().toLowerCase(Locale.ROOT);
    }
}
