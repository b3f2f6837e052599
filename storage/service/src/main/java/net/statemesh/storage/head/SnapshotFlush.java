// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Flushes a volume's file system once before each snapshot. This class is thread-safe. */
final class SnapshotFlush {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFlush.class);

    /** After this time, the snapshot holds the volume as it would be after a power failure. */
    private static final long TIMEOUT_SECONDS = 10;

    private final String volume;
    private CompletableFuture<Runnable> flush = new CompletableFuture<>();
    private CompletableFuture<?> flushed = CompletableFuture.completedFuture(true);
    private int flushedForSnapshot;

    /** @param isMounted whether a file system is in use already, so that a snapshot must wait for {@link #use} */
    SnapshotFlush(String volume, boolean isMounted) {
        this.volume = volume;
        if (!isMounted) {
            flush.complete(() -> {});
        }
    }

    synchronized void use(Runnable userFlush) {
        if (!flush.complete(userFlush)) {
            flush = CompletableFuture.completedFuture(userFlush);
        }
    }

    /** The first call for a snapshot starts the flush. One that fails or times out also counts as done. */
    synchronized boolean isDoneFor(int snapshot) {
        if (snapshot > flushedForSnapshot) {
            flushedForSnapshot = snapshot;
            flushed = flush.thenAcceptAsync(Runnable::run, Thread::startVirtualThread)
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            LOG.warn("event=not-flushed volume={} cause=\"{}\"", volume, failure.toString());
                        }
                    });
        }
        return flushed.isDone();
    }
}
