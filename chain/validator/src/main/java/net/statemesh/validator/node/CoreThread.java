// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import net.statemesh.validator.core.ChainCore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only thread that calls {@link ChainCore} once the node has started. It runs queued work, and ticks the core after
 * each item and every 5 ms when idle. The queue is bounded, so {@link #put} blocks when the core falls behind. Any
 * thread may add work. After a failure or {@link #close}, queued work never runs.
 */
final class CoreThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CoreThread.class);
    private static final int MAX_WAITING = 256;
    private static final long TICK_MILLIS = 5;
    private static final long WATCH_MILLIS = 100;
    private static final long CLOSING_MILLIS = 5_000;

    @FunctionalInterface
    interface Work {
        void run(ChainCore core, long nowMillis);
    }

    private final BlockingQueue<Work> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final CompletableFuture<Void> failure = new CompletableFuture<>();
    private final ChainCore core;
    private final Consumer<ChainCore> watcher;
    private final Thread thread;
    private long watchedMillis;
    private volatile boolean isClosed;

    /** The watcher is called on the core thread about every 100 ms. */
    CoreThread(ChainCore core, Consumer<ChainCore> watcher) {
        this.core = core;
        this.watcher = watcher;
        thread = Thread.ofPlatform().name("chain-core").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!isClosed) {
                Work work = waiting.poll(TICK_MILLIS, TimeUnit.MILLISECONDS);
                while (work != null && !isClosed) {
                    work.run(core, System.currentTimeMillis());
                    tick();
                    work = waiting.poll();
                }
                tick();
            }
        } catch (InterruptedException e) {
            LOG.trace("event=core-interrupted", e);
        } catch (Throwable e) {
            // The state in memory may be inconsistent, so the process must restart from the store.
            LOG.error("event=core-failed", e);
            failure.completeExceptionally(e);
        }
    }

    private void tick() {
        long now = System.currentTimeMillis();
        core.tick(now);
        if (now - watchedMillis >= WATCH_MILLIS || now < watchedMillis) {
            watchedMillis = now;
            watcher.accept(core);
        }
    }

    void put(Work work) throws InterruptedException {
        waiting.put(work);
    }

    /** Drops the work if the queue is half full, so that clients cannot crowd out peers. */
    void offer(Work work) {
        if (waiting.size() < MAX_WAITING / 2) {
            waiting.offer(work);
        }
    }

    /** Like {@link #put}, and then waits until the work is done or the thread has exited. */
    void putAndWait(Work work) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        put((chain, now) -> {
            work.run(chain, now);
            done.countDown();
        });
        while (!done.await(WATCH_MILLIS, TimeUnit.MILLISECONDS)) {
            if (thread.getState() == Thread.State.TERMINATED) {
                return;
            }
        }
    }

    /** Completes exceptionally if the core throws. */
    CompletableFuture<Void> failure() {
        return failure;
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            thread.join(CLOSING_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
