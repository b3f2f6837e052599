// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs requests to a bucket concurrently. One slow request does not hold up the others, and the first failure cancels
 * them.
 */
final class Parallel {
    static final int MAX_REQUESTS = 16;

    @FunctionalInterface
    interface Task<T> {
        void run(T item) throws IOException, InterruptedException;
    }

    private Parallel() {}

    /** No task is running any more when this method returns or throws. */
    static <T> void forEach(Collection<T> items, Task<T> task) throws IOException {
        List<T> all = List.copyOf(items);
        AtomicInteger next = new AtomicInteger();
        int workers = Math.min(MAX_REQUESTS, all.size());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<Boolean> finished = new ExecutorCompletionService<>(threads);
            try {
                for (int i = 0; i < workers; i++) {
                    var _ = finished.submit(() -> {
                        for (int at = next.getAndIncrement(); at < all.size(); at = next.getAndIncrement()) {
                            task.run(all.get(at));
                        }
                        return true;
                    });
                }
                for (int i = 0; i < workers; i++) {
                    finished.take().get();
                }
            } finally {
                next.set(all.size());
                threads.shutdownNow();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the volume controller is shutting down");
        }
    }
}
