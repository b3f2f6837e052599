// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.ArrayDeque;
import java.util.Deque;

/** Tracks the closed and skipped stream IDs of one connection (RFC 9113, 5.1). */
final class Http2StreamIds {
    /** Reset streams are remembered because frames that were in flight at the reset are not errors. */
    private static final int MAX_REMEMBERED = 256;

    private final Deque<Integer> reset = new ArrayDeque<>(0);
    private int last;
    private int gapAfter;
    private int gapBefore;

    /** The highest ID that the client has opened. */
    int last() {
        return last;
    }

    void opened(int id) {
        if (id > last + 2) {
            gapAfter = last;
            gapBefore = id;
        }
        last = id;
    }

    /** Whether the client can never open this ID, because it is even or lies in the latest gap. */
    boolean wasSkipped(int id) {
        return id % 2 == 0 || (id > gapAfter && id < gapBefore);
    }

    void wasReset(int id) {
        if (reset.size() == MAX_REMEMBERED) {
            reset.remove();
        }
        reset.add(id);
    }

    boolean isRecentlyReset(int id) {
        return reset.contains(id);
    }
}
