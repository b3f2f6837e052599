// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/** A thread-safe FIFO work queue that holds each item at most once. */
public final class DirtySet<T> {
    private final Set<T> waiting = new LinkedHashSet<>();

    public synchronized void add(T changed) {
        waiting.add(changed);
        notifyAll();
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
