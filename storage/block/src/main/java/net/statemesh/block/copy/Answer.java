// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

import net.statemesh.block.store.Blocks;

/** A response to a {@link Request}, or the controller's response during a restore. */
public sealed interface Answer {
    /** Responses without a payload. Their order is part of the protocol. */
    enum Plain implements Answer {
        /** The change is durable. */
        DONE,
        /** The content is missing or damaged. */
        LACKING,
        /** The replica cannot serve this primary yet; retry. */
        WAIT,
        /** A later epoch has begun, or the caller may not send this request. */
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

    /** Makes a primary end its session and reconnect. */
    record Failed(String why) implements Answer {}
}
