// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * Flushes connections together, after their event loop has handled all sockets that were ready. Each send can wake the
 * receiving process and evicts the router's code from the CPU's caches, so consecutive sends cost less than scattered
 * ones. No timer is involved: a loop with one ready socket flushes immediately after handling it.
 *
 * <p>It holds at most one entry for each message that the current iteration completed. Confined to its event loop.
 */
final class DeferredFlushes {
    private final ArrayDeque<SweptHandler> due = new ArrayDeque<>();
    private final Executor eventLoop;
    private final Runnable flushAll = this::flushAll;
    private boolean isScheduled;

    DeferredFlushes(Executor eventLoop) {
        this.eventLoop = eventLoop;
    }

    void add(SweptHandler connection) {
        connection.markFlushDue();
        due.add(connection);
        if (!isScheduled) {
            isScheduled = true;
            eventLoop.execute(flushAll);
        }
    }

    private void flushAll() {
        isScheduled = false;
        for (SweptHandler connection = due.poll(); connection != null; connection = due.poll()) {
            connection.flushIfDue();
        }
    }
}
