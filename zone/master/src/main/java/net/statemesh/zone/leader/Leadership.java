// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.leader;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import net.statemesh.zone.plan.leader.Election;

/**
 * The thread-safe view of whether this master leads. The permission to act expires by the monotonic clock, so no thread
 * has to run to revoke it.
 */
public final class Leadership {
    private record Standing(long term, long actUntilNanos) {}

    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile Standing standing = new Standing(0, 0);

    Leadership(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    public boolean mayAct() {
        Standing now = standing;
        return now.term() != 0 && nanoTime.getAsLong() - now.actUntilNanos() < 0;
    }

    /** Blocks until this master leads, and returns the term's number. */
    public long awaitTerm() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!mayAct()) {
                changed.await();
            }
            return standing.term();
        } finally {
            lock.unlock();
        }
    }

    /** Blocks until the term ends. A leader that merely cannot renew stays in its term, without acting. */
    public void awaitEnd(long term) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (standing.term() == term) {
                changed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Waits with a timeout, and returns whether the term has ended. */
    public boolean awaitEnd(long term, Duration atMost) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long leftNanos = atMost.toNanos();
            while (standing.term() == term && leftNanos > 0) {
                leftNanos = changed.awaitNanos(leftNanos);
            }
            return standing.term() != term;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Creates a client that sends only reads while {@link #mayAct} is false. A write that was already sent can still
     * arrive later. The caller closes it.
     */
    public KubernetesClient guarded(Config config) {
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("leadership", new Guard()))
                .build();
    }

    /** Returns whether the term changed. */
    boolean update(Election election) {
        Standing before = standing;
        lock.lock();
        try {
            standing = new Standing(election.term(), election.actUntilNanos());
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        return before.term() != election.term();
    }

    /** Revokes the permission to write, regardless of the Lease. */
    void end() {
        lock.lock();
        try {
            standing = new Standing(0, 0);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Checks the deadline immediately before each request and retry. */
    private final class Guard implements Interceptor {
        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (!request.method().equals("GET") && !mayAct()) {
                throw new NotLeadingException();
            }
        }
    }
}
