// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.source;

import java.io.IOException;
import java.util.BitSet;

/** The plaintext of a snapshot or backup. Implementations are thread-safe. */
public interface Source extends AutoCloseable {
    long sizeBytes();

    /** Returns the extents that hold data. */
    BitSet extents();

    /** Reads one of the {@link #extents}. */
    byte[] read(int extent) throws IOException, InterruptedException;

    @Override
    void close();
}
