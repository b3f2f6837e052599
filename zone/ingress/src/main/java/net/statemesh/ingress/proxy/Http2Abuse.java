// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

/** Counts the frames of one client that cost the router something, and the client nothing. */
final class Http2Abuse {
    /** Of streams that are under way (CVE-2023-44487). */
    private static final int MAX_RESETS = 200;

    private static final int RESET_WINDOW_SECONDS = 30;
    private static final int MAX_EMPTY_FRAMES = 2;
    private static final int MAX_UNREAD_ANSWERS = 1000;

    private int resets;
    private int resetsSinceTick;
    private int emptyFrames;
    private int unreadAnswers;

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
        return ++unreadAnswers <= MAX_UNREAD_ANSWERS;
    }

    void clientReads() {
        unreadAnswers = 0;
    }
}
