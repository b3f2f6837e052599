// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

import java.util.List;
import net.statemesh.block.store.Blocks;

/**
 * An idempotent request to a replica. A read or write must stay within one extent. Replicas do not know the volume's
 * size. A view is a snapshot id, or 0 for the live volume.
 */
public sealed interface Request {
    /** The most extents that one request may cover. */
    int MAX_EXTENTS = 16_384;

    /** Asks which writer holds the lease. */
    record Probe() implements Request {}

    /**
     * Opens a session and fences earlier epochs and sessions.
     *
     * @param writer the primary's node; empty for a maintenance primary, which any other may replace
     */
    record Open(String writer) implements Request {}

    /** Requests a lease, which blocks other primaries for {@link Copy#PROMISE_MILLIS}. */
    record Ping(long sentAtMillis) implements Request {}

    record Release() implements Request {}

    record Read(int view, long firstBlock, int count) implements Request {}

    record Write(int view, long firstBlock, Blocks blocks) implements Request {}

    record Erase(long firstBlock, int count) implements Request {}

    record ListDigests(int view, int firstExtent, int count) implements Request {}

    /** See {@link net.statemesh.block.store.CopyStore#adopt}. */
    record Adopt(int view, int extent, long digest) implements Request {}

    /** See {@link net.statemesh.block.store.CopyStore#cut}. */
    record Cut(int snapshot) implements Request {}

    /** See {@link net.statemesh.block.store.CopyStore#keep}. */
    record Keep(List<Integer> snapshots) implements Request {}

    /** Verifies the checksums of the first few of these extents. */
    record Verify(int firstExtent, int count) implements Request {}
}
