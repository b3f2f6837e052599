// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.ArrayDeque;
import java.util.Deque;

/** What is remembered of the streams of one connection that are not open (RFC 9113, 5.1). */
final class Http2StreamIds {
    /** Frames that were on their way when their stream was reset are no mistake. */
    private static final int MAX_REMEMBERED = 256;

    private final Deque<Integer> reset = new ArrayDeque<>(0);
    private int last;
    private int gapAfter;
    private int gapBefore;

    /** The highest that the client has opened. */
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

    /** Whether the client can never open it: it is the server's, or lies in the last gap. */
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
