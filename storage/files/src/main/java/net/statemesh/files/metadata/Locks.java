// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.RangeLock;
import org.jspecify.annotations.Nullable;

/** The rules for flock(2) and fcntl(2) locks. They are stored, so they outlast a restart of the service. */
public final class Locks {
    private static final int MAX_LOCKS_PER_FILE = 4096;

    record Held(List<RangeLock> locks) {}

    private Locks() {}

    static void set(Transaction tx, long inode, RangeLock wanted, boolean onlyTest) {
        tx.facts().add(new Fact.Attributes(tx.inode(inode)));
        List<RangeLock> before = held(tx, inode);
        RangeLock conflict = before.stream()
                .filter(lock -> conflicts(lock, wanted))
                .findFirst()
                .orElse(null);
        List<RangeLock> after = before;
        // As in Linux, a flock conversion drops the old lock even if it has to wait. Two upgrading readers would
        // deadlock otherwise.
        if (!onlyTest && (conflict == null || wanted.flock())) {
            after = without(before, wanted);
            if (conflict == null && wanted.mode() != RangeLock.Mode.UNLOCKED) {
                after.add(merge(after, wanted));
            }
            if (after.size() > MAX_LOCKS_PER_FILE) {
                throw Errno.ENOLCK.exception();
            }
        }
        store(tx, inode, before, after);
        report(tx, wanted.session(), after, conflict);
    }

    static void releaseHandle(Transaction tx, long inode, long session, long handle) {
        report(tx, session, release(tx, inode, lock -> lock.session() == session && lock.handle() == handle), null);
    }

    public static void releaseSession(Transaction tx, long session) {
        for (Row row : tx.records().all(RecordKeys.LOCKS)) {
            release(tx, RecordKeys.number(row.key(), 0), lock -> lock.session() == session);
        }
    }

    private static List<RangeLock> release(Transaction tx, long inode, Predicate<RangeLock> which) {
        List<RangeLock> before = held(tx, inode);
        List<RangeLock> after = before.stream().filter(which.negate()).toList();
        store(tx, inode, before, after);
        return after;
    }

    /** Returns the locks after the owner has given up a range. */
    private static List<RangeLock> without(List<RangeLock> locks, RangeLock range) {
        List<RangeLock> kept = new ArrayList<>();
        for (RangeLock lock : locks) {
            if (!hasSameOwner(lock, range) || !overlaps(lock, range)) {
                kept.add(lock);
                continue;
            }
            if (lock.first() < range.first()) {
                kept.add(lock.within(lock.first(), range.first() - 1));
            }
            if (lock.last() > range.last()) {
                kept.add(lock.within(range.last() + 1, lock.last()));
            }
        }
        return kept;
    }

    /** Removes the owner's adjacent locks of the same mode, and returns one lock that also covers them. */
    private static RangeLock merge(List<RangeLock> locks, RangeLock wanted) {
        RangeLock merged = wanted;
        for (Iterator<RangeLock> each = locks.iterator(); each.hasNext(); ) {
            RangeLock lock = each.next();
            if (hasSameOwner(lock, wanted)
                    && lock.mode() == wanted.mode()
                    && (lock.last() == wanted.first() - 1 || wanted.last() == lock.first() - 1)) {
                merged = merged.within(Math.min(merged.first(), lock.first()), Math.max(merged.last(), lock.last()));
                each.remove();
            }
        }
        return merged;
    }

    private static boolean conflicts(RangeLock held, RangeLock wanted) {
        return wanted.mode() != RangeLock.Mode.UNLOCKED
                && held.flock() == wanted.flock()
                && !hasSameOwner(held, wanted)
                && overlaps(held, wanted)
                && (held.mode() == RangeLock.Mode.EXCLUSIVE || wanted.mode() == RangeLock.Mode.EXCLUSIVE);
    }

    private static boolean hasSameOwner(RangeLock one, RangeLock other) {
        return one.session() == other.session() && one.owner() == other.owner() && one.flock() == other.flock();
    }

    private static boolean overlaps(RangeLock one, RangeLock other) {
        return one.first() <= other.last() && other.first() <= one.last();
    }

    private static List<RangeLock> held(Transaction tx, long inode) {
        return tx.records()
                .find(RecordKeys.locks(inode), Held.class)
                .map(Held::locks)
                .orElse(List.of());
    }

    private static void store(Transaction tx, long inode, List<RangeLock> before, List<RangeLock> after) {
        if (after.equals(before)) {
            return;
        }
        if (after.isEmpty()) {
            tx.records().delete(RecordKeys.locks(inode));
        } else {
            tx.records().put(RecordKeys.locks(inode), new Held(after));
        }
        if (!new HashSet<>(after).containsAll(before)) {
            tx.facts().add(new Fact.Unlocked(inode));
        }
    }

    private static void report(Transaction tx, long session, List<RangeLock> locks, @Nullable RangeLock conflict) {
        tx.facts()
                .add(new Fact.LockState(
                        conflict,
                        locks.stream()
                                .filter(lock -> lock.session() == session)
                                .map(RangeLock::handle)
                                .distinct()
                                .toList()));
    }
}
