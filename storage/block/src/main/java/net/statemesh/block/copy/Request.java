// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

import java.util.List;
import net.statemesh.block.store.Blocks;

/** What is asked of a copy. Asking twice does no harm. */
public sealed interface Request {
    /** Most extents that one request may look at or erase. */
    int MAX_EXTENTS = 16_384;

    /** Who holds the volume? Anybody may ask. */
    record Probe() implements Request {}

    /**
     * Seals earlier epochs and sessions.
     *
     * @param writer the head's node; empty for a head that only looks after the copies, and gives way to anybody
     */
    record Open(String writer) implements Request {}

    /** Asks for the promise that no other head is served for {@link Copy#PROMISE_MILLIS}. */
    record Ping(long sentAtMillis) implements Request {}

    /** Gives that promise back. */
    record Release() implements Request {}

    /** Within one extent. */
    record Read(int view, long firstBlock, int count) implements Request {}

    /** Within one extent. */
    record Write(int view, long firstBlock, Blocks blocks) implements Request {}

    record Erase(long firstBlock, int count) implements Request {}

    record ListDigests(int view, int firstExtent, int count) implements Request {}

    /** See {@link CopyStore#adopt}. */
    record Adopt(int view, int extent, long digest) implements Request {}

    /** See {@link CopyStore#cut}. */
    record Cut(int snapshot) implements Request {}

    /** See {@link CopyStore#keep}. */
    record Keep(List<Integer> snapshots) implements Request {}

    /** Reads a few of these extents, from the first on, for their checksums. */
    record Verify(int firstExtent, int count) implements Request {}
}
