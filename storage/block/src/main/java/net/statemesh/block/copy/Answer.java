// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

import net.statemesh.block.store.Blocks;

/** What a copy says. */
public sealed interface Answer {
    /** Answers that are one word. Their order is part of the protocol. */
    enum Plain implements Answer {
        /** And synced. */
        DONE,
        /** The copy has not got that content, or it is damaged. */
        LACKING,
        /** Ask again: the copy lives, but cannot serve this head yet. */
        WAIT,
        /** A later epoch has begun. */
        FENCED
    }

    /** The node of the writer that has a promise; empty for none. */
    record Holder(String writer) implements Answer {}

    record Opened(long identity) implements Answer {}

    record Promised(long sentAtMillis) implements Answer {}

    record Data(Blocks blocks) implements Answer {}

    /** With the identity of the copy that says so. */
    @SuppressWarnings("ArrayRecordComponent") // thousands, which nobody changes
    record Digests(long identity, long[] values) implements Answer {
        public long at(int index) {
            return index < values.length ? values[index] : Blocks.EMPTY;
        }
    }

    record Verified(int nextExtent) implements Answer {}

    /** The session is over. */
    record Failed(String why) implements Answer {}
}
