// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.queue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import net.statemesh.daemon.Backoff;

/**
 * A thread-safe queue of keys to reconcile. A key is queued at most once and is never given to two workers at a time. A
 * key that is added during its processing is queued again afterwards.
 */
public final class WorkQueue<K> {
    static final Backoff BACKOFF = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(30));

    private record Due<K>(long nanos, K key) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final LongSupplier nanoTime;
    private final ArrayDeque<K> ready = new ArrayDeque<>();
    private final Set<K> waiting = new HashSet<>();
    private final Set<K> working = new HashSet<>();
    private final Set<K> again = new HashSet<>();
    private final Map<K, Long> dueNanos = new HashMap<>();
    private final PriorityQueue<Due<K>> later = new PriorityQueue<>(Comparator.comparingLong(Due::nanos));
    private final Map<K, Integer> failures = new HashMap<>();
    private boolean closed;

    public WorkQueue() {
        this(System::nanoTime);
    }

    WorkQueue(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Queues the key now, and cancels its pending delay. */
    public void add(K key) {
        locked(() -> enqueue(key));
    }

    /**
     * Queues the key after a delay. The earliest of several deadlines applies. Does nothing if the key is already
     * queued.
     */
    public void addAfter(K key, Duration delay) {
        locked(() -> schedule(key, nanoTime.getAsLong() + delay.toNanos()));
    }

    /** Queues the key with exponential backoff. */
    public void addFailed(K key) {
        locked(() -> {
            int count = failures.merge(key, 1, Integer::sum);
            schedule(key, nanoTime.getAsLong() + BACKOFF.after(count).toNanos());
        });
    }

    /** Resets the key's backoff. */
    public void forget(K key) {
        locked(() -> failures.remove(key));
    }

    /** Blocks for the next key, or returns empty once the queue is closed. Call {@link #done} after processing it. */
    public Optional<K> take() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!closed) {
                releaseDue();
                K key = ready.poll();
                if (key != null) {
                    waiting.remove(key);
                    working.add(key);
                    return Optional.of(key);
                }
                Due<K> next = later.peek();
                if (next == null) {
                    changed.await();
                } else {
                    var _ = changed.awaitNanos(next.nanos() - nanoTime.getAsLong());
                }
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    /** Blocks for the next key, for a queue with a single worker that is stopped by an interrupt. */
    public K next() throws InterruptedException {
        K key = take().orElseThrow(() -> new InterruptedException("the queue is closed"));
        done(key);
        return key;
    }

    public void done(K key) {
        locked(() -> {
            working.remove(key);
            if (again.remove(key)) {
                enqueue(key);
            }
        });
    }

    public void close() {
        locked(() -> closed = true);
    }

    private void locked(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void enqueue(K key) {
        dueNanos.remove(key);
        if (working.contains(key)) {
            again.add(key);
        } else if (waiting.add(key)) {
            ready.add(key);
        }
    }

    private void schedule(K key, long nanos) {
        Long planned = dueNanos.get(key);
        if (!waiting.contains(key) && (planned == null || nanos - planned < 0)) {
            dueNanos.put(key, nanos);
            later.add(new Due<>(nanos, key));
        }
    }

    private void releaseDue() {
        long now = nanoTime.getAsLong();
        for (Due<K> due = later.peek(); due != null && due.nanos() - now <= 0; due = later.peek()) {
            later.remove();
            Long planned = dueNanos.get(due.key());
            if (planned != null && planned == due.nanos()) {
                enqueue(due.key());
            }
        }
    }
}
