// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.database;

import static java.util.Objects.requireNonNull;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import net.statemesh.files.metadata.Overlay;
import net.statemesh.files.metadata.Transaction;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Inode;

/**
 * Changes the records on one thread. The tasks that queue up during a commit form the next batch, which needs only one
 * sync of the database.
 *
 * <p>After a failed commit, it is unknown what was stored. The engine therefore stops, and a new process continues from
 * the database.
 */
public final class Engine implements AutoCloseable {
    private static final int MAX_BATCH = 64;

    /** A unit of work. Any exception stops the engine. */
    public interface Task {
        /** Returns what to do once the batch is durable. */
        Runnable run(Overlay batch);
    }

    private final RecordStore store;
    private final Clock clock;

    /** The queue needs no limit, because each submitter limits the number of its own pending tasks. */
    private final BlockingQueue<Task> queue = new LinkedBlockingQueue<>();

    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final Thread thread;

    public Engine(RecordStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
        thread = Thread.ofPlatform().name("files-engine").daemon().unstarted(this::loop);
        thread.start();
    }

    public void submit(Task task) {
        queue.add(task);
    }

    public Transaction begin(Overlay batch) {
        return new Transaction(batch, Inode.nanos(clock.instant()));
    }

    /**
     * Runs one transaction and waits until it is durable. An {@link ErrnoException} discards it and is thrown here; any
     * other exception stops the engine.
     */
    public <T> T call(Function<Transaction, T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        submit(batch -> {
            try {
                Transaction tx = begin(batch);
                T value = work.apply(tx);
                tx.commit();
                return () -> result.complete(value);
            } catch (ErrnoException e) {
                return () -> result.completeExceptionally(e);
            }
        });
        try {
            while (true) {
                try {
                    return result.get(1, TimeUnit.SECONDS);
                } catch (TimeoutException _) {
                    if (stopped.isDone()) {
                        throw Errno.EIO.because("the metadata service has stopped");
                    }
                }
            }
        } catch (ExecutionException e) {
            throw (ErrnoException) requireNonNull(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw Errno.EINTR.because("the metadata service is stopping");
        }
    }

    public void run(Consumer<Transaction> work) {
        call(tx -> {
            work.accept(tx);
            return true;
        });
    }

    /** Completes when the engine has been closed, or exceptionally when it has failed. */
    public CompletableFuture<Void> stopped() {
        return stopped;
    }

    private void loop() {
        try {
            while (!stopped.isDone()) {
                List<Task> tasks = new ArrayList<>(List.of(queue.take()));
                queue.drainTo(tasks, MAX_BATCH - 1);
                List<Runnable> afterwards = new ArrayList<>();
                store.update(batch -> tasks.forEach(task -> afterwards.add(task.run(batch))));
                afterwards.forEach(Runnable::run);
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            stopped.completeExceptionally(e);
        }
    }

    @Override
    public void close() {
        stopped.complete(null);
        submit(_ -> () -> {});
        try {
            thread.join(Duration.ofMinutes(1));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
