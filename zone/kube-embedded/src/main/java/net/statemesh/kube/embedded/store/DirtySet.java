// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A thread-safe FIFO work queue that holds each item at most once. */
public final class DirtySet<T> {
    private static final Executor AFTER_RETRY_DELAY = CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS);

    private final Set<T> waiting = new LinkedHashSet<>();
    private final Set<T> delayed = ConcurrentHashMap.newKeySet();

    public synchronized void add(T changed) {
        waiting.add(changed);
        notifyAll();
    }

    /** Adds an item after a delay. A write that keeps failing in one namespace thus does not hold up the others. */
    public void retry(T failed) {
        if (delayed.add(failed)) {
            AFTER_RETRY_DELAY.execute(() -> {
                delayed.remove(failed);
                add(failed);
            });
        }
    }

    public synchronized T take() throws InterruptedException {
        while (waiting.isEmpty()) {
            wait();
        }
        Iterator<T> first = waiting.iterator();
        T taken = first.next();
        first.remove();
        return taken;
    }
}
