// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import net.statemesh.ingress.Limits;

/** Counts the bytes of a request body and enforces a minimum upload rate. */
final class RequestBodyPace {
    private long bytes;
    private int readingSeconds;
    private int lastProgressTick;

    void begin(int tick) {
        bytes = 0;
        readingSeconds = 0;
        lastProgressTick = tick;
    }

    void received(int count, int tick) {
        bytes += count;
        lastProgressTick = tick;
    }

    long bytes() {
        return bytes;
    }

    /**
     * Must be called once a second.
     *
     * @param reading false while the router has paused reading, which does not count against the client
     */
    boolean isTooSlow(int tick, boolean reading, Limits limits) {
        if (!reading) {
            lastProgressTick = tick;
            return false;
        }
        readingSeconds++;
        boolean stalled = tick - lastProgressTick >= limits.bodyIdleSeconds();
        boolean crawling =
                readingSeconds > limits.bodyIdleSeconds() && bytes / readingSeconds < limits.bodyMinBytesPerSecond();
        return stalled || crawling;
    }
}
