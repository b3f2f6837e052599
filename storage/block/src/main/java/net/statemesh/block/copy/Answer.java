// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

import net.statemesh.block.store.Blocks;

/** A replica's response to a {@link Request}. */
public sealed interface Answer {
    /** Responses without a payload. Their order is part of the protocol. */
    enum Plain implements Answer {
        /** The change is durable. */
        DONE,
        /** The content is missing or damaged. */
        LACKING,
        /** The replica cannot serve this primary yet; retry. */
        WAIT,
        /** A later epoch has begun. */
        FENCED
    }

    /** Names the node of the writer that holds the lease, or is empty. */
    record Holder(String writer) implements Answer {}

    record Opened(long identity) implements Answer {}

    record Promised(long sentAtMillis) implements Answer {}

    record Data(Blocks blocks) implements Answer {}

    @SuppressWarnings("ArrayRecordComponent") // large and never modified
    record Digests(long identity, long[] values) implements Answer {
        public long at(int index) {
            return index < values.length ? values[index] : Blocks.EMPTY;
        }
    }

    record Verified(int nextExtent) implements Answer {}

    /** Ends the session. */
    record Failed(String why) implements Answer {}
}
