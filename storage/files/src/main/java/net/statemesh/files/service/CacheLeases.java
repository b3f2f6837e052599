// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.service;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Message;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the clients' caches coherent. A change is pushed to each other session that may have cached one of its inodes,
 * and its response is held back until each of those has acknowledged it or its cache lease has ended. Times are in
 * monotonic milliseconds.
 */
final class CacheLeases {
    private static final int INTEREST_BITS = 1 << 20;

    /**
     * The cache of one connection. It outlives the connection until its lease ends, because the kernel may still use
     * it.
     */
    static final class Lease {
        private final long session;

        /** The inodes that were sent, modulo a limit. Null stands for all inodes. */
        private final @Nullable BitSet interest;

        private @Nullable Consumer<Message> connection;
        private long end;
        private long acknowledged;

        private Lease(long session, @Nullable BitSet interest, @Nullable Consumer<Message> connection, long end) {
            this.session = session;
            this.interest = interest;
            this.connection = connection;
            this.end = end;
        }

        private boolean covers(Fact fact) {
            return interest == null || interest.get(bitOf(fact));
        }
    }

    private record Debt(Lease lease, long sequence, long deadline) {}

    private record Waiter(List<Debt> debts, Runnable respond) {}

    private final List<Lease> leases = new ArrayList<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private long sequence;

    synchronized Lease open(long session, Consumer<Message> connection) {
        Lease lease = new Lease(session, new BitSet(), connection, Long.MIN_VALUE);
        leases.add(lease);
        return lease;
    }

    /** Assumes that the previous process has just granted a lease on everything. */
    synchronized void inherit(long session, long end) {
        leases.add(new Lease(session, null, null, end));
    }

    synchronized void extend(Lease lease, long end) {
        lease.end = end;
    }

    synchronized void disconnect(Lease lease) {
        lease.connection = null;
    }

    /** Forgets the leases of a session whose file system is unmounted. */
    synchronized void surrender(long session, long now) {
        leases.stream().filter(lease -> lease.session == session).forEach(lease -> lease.acknowledged = Long.MAX_VALUE);
        leases.removeIf(lease -> lease.session == session);
        release(now);
    }

    /** Records that these facts are being sent on the connection. */
    synchronized void note(Lease lease, List<Fact> facts) {
        facts.forEach(fact -> requireNonNull(lease.interest).set(bitOf(fact)));
    }

    /** Pushes a change to the other sessions, and runs {@code respond} once none of them can serve the old state. */
    synchronized void publish(long author, List<Fact> facts, long now, Runnable respond) {
        sequence++;
        List<Debt> debts = new ArrayList<>();
        for (Lease lease : leases) {
            List<Fact> relevant = facts.stream()
                    .filter(fact -> isCached(fact) && lease.covers(fact))
                    .toList();
            if (lease.session != author && !relevant.isEmpty()) {
                if (lease.connection != null) {
                    lease.connection.accept(Message.of(Message.Kind.FOREIGN, sequence, relevant));
                }
                debts.add(new Debt(lease, sequence, lease.end));
            }
        }
        await(new Waiter(debts, respond), now);
    }

    /** Holds back a repeated response, whose facts are no longer known, until the disconnected leases end. */
    synchronized void awaitDisconnected(long author, long now, Runnable respond) {
        await(
                new Waiter(
                        leases.stream()
                                .filter(lease -> lease.session != author && lease.connection == null)
                                .map(lease -> new Debt(lease, Long.MAX_VALUE, lease.end))
                                .toList(),
                        respond),
                now);
    }

    /** Wakes the clients that wait for a lock. */
    synchronized void announceUnlocks(List<Fact> facts) {
        for (Lease lease : leases) {
            List<Fact> unlocks = facts.stream()
                    .filter(fact -> fact instanceof Fact.Unlocked && lease.covers(fact))
                    .toList();
            if (lease.connection != null && !unlocks.isEmpty()) {
                lease.connection.accept(Message.of(Message.Kind.OWN, 0, unlocks));
            }
        }
    }

    synchronized void acknowledge(Lease lease, long upTo, long now) {
        lease.acknowledged = Math.max(lease.acknowledged, upTo);
        release(now);
    }

    /** Sends the held responses that no longer wait for any lease. */
    synchronized void release(long now) {
        leases.removeIf(lease -> lease.connection == null && lease.end <= now);
        for (Iterator<Waiter> each = waiters.iterator(); each.hasNext(); ) {
            Waiter waiter = each.next();
            if (isSettled(waiter, now)) {
                each.remove();
                waiter.respond().run();
            }
        }
    }

    private void await(Waiter waiter, long now) {
        if (isSettled(waiter, now)) {
            waiter.respond().run();
        } else {
            waiters.add(waiter);
        }
    }

    private static boolean isSettled(Waiter waiter, long now) {
        return waiter.debts().stream()
                .allMatch(debt -> debt.lease().acknowledged >= debt.sequence() || debt.deadline() <= now);
    }

    /** Other clients drop their extents when the data version changes, so they need no {@link Fact.Mapped}. */
    private static boolean isCached(Fact fact) {
        return fact instanceof Fact.Attributes || fact instanceof Fact.Named;
    }

    private static int bitOf(Fact fact) {
        return (int) (fact.subject() % INTEREST_BITS);
    }
}
