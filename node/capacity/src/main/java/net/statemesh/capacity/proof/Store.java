// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.Closeable;
import java.io.IOException;

/** Holds a prover's chunks until it is closed. Positions count bytes. Only writes may run concurrently. */
interface Store extends Closeable {
    /** Makes room for more data, and returns the position at which the room begins. */
    long growTo(long bytes) throws IOException;

    void write(long position, long[] words) throws IOException;

    byte read(long position) throws IOException;
}
