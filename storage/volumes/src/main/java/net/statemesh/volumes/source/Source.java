// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.source;

import java.io.IOException;
import java.util.BitSet;

/** A snapshot or a backup, in the clear. For any number of threads. */
public interface Source extends AutoCloseable {
    long sizeBytes();

    /** Those that are not empty. */
    BitSet extents();

    /** One of those. */
    byte[] read(int extent) throws IOException, InterruptedException;

    @Override
    void close();
}
