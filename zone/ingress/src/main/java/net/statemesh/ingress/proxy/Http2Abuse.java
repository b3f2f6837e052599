// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

/**
 * Counts one connection's frames that are cheap for the client and expensive for the router. Methods return false when
 * a limit is exceeded.
 */
final class Http2Abuse {
    /** Resets of active streams per window (CVE-2023-44487). */
    private static final int MAX_RESETS = 200;

    private static final int RESET_WINDOW_SECONDS = 30;
    private static final int MAX_EMPTY_FRAMES = 2;
    private static final int MAX_UNREAD_REPLIES = 1000;

    private int resets;
    private int resetsSinceTick;
    private int emptyFrames;
    private int unreadReplies;

    boolean mayReset(int tick) {
        if (resets == 0 || tick - resetsSinceTick >= RESET_WINDOW_SECONDS) {
            resets = 0;
            resetsSinceTick = tick;
        }
        return ++resets <= MAX_RESETS;
    }

    boolean maySend(boolean meansSomething) {
        emptyFrames = meansSomething ? 0 : emptyFrames + 1;
        return emptyFrames <= MAX_EMPTY_FRAMES;
    }

    boolean mayLeaveUnread() {
        return ++unreadReplies <= MAX_UNREAD_REPLIES;
    }

    void clientReads() {
        unreadReplies = 0;
    }
}
