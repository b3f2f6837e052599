// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Runs the requests of one connection in order, each on a virtual thread. Unless {@link #MAX_WAITING} are queued, the
 * connection is still read meanwhile, because only that detects a disconnect, which interrupts the request. All methods
 * must be called on the connection's event loop.
 */
final class RequestQueue {
    private static final int MAX_WAITING = 16;

    private final Channel connection;
    private final PendingRequestBytes unanswered;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private @Nullable Thread running;

    RequestQueue(Channel connection, PendingRequestBytes unanswered) {
        this.connection = connection;
        this.unanswered = unanswered;
    }

    /** Queues a request, which starts once all earlier ones have called {@link #next}. */
    void add(Runnable request) {
        unanswered.whole();
        waiting.add(request);
        if (running == null) {
            start();
        } else if (waiting.size() >= MAX_WAITING) {
            connection.config().setAutoRead(false);
        }
    }

    private void start() {
        Runnable request = waiting.poll();
        running = request == null ? null : Thread.ofVirtual().name("rpc").start(request);
    }

    /** Starts the next request after a response has been sent. */
    void next() {
        if (waiting.isEmpty()) {
            unanswered.answered();
        }
        start();
        connection.config().setAutoRead(true);
    }

    boolean isBusy() {
        return running != null;
    }

    void close() {
        waiting.clear();
        if (running != null) {
            running.interrupt();
        }
    }
}
