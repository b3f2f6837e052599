// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import java.time.Duration;
import net.statemesh.zone.queue.WorkQueue;

/** A {@link WorkQueue} for a single worker. */
public final class DirtySet<T> {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final WorkQueue<T> queue = new WorkQueue<>();

    public void add(T changed) {
        queue.add(changed);
    }

    /** Adds an item after a delay. A write that keeps failing in one namespace thus does not hold up the others. */
    public void retry(T failed) {
        queue.addAfter(failed, RETRY_DELAY);
    }

    public T take() throws InterruptedException {
        return queue.next();
    }
}
