// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import net.statemesh.daemon.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * The pending pods, ordered by priority and then by their last {@link #add}. An unschedulable pod is parked until it is
 * woken or times out, and repeated failures back off exponentially. Times are milliseconds of a monotonic clock. Not
 * thread-safe.
 */
final class SchedulingQueue {
    static final long FIRST_BACKOFF_MILLIS = 100;
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(FIRST_BACKOFF_MILLIS), Duration.ofSeconds(10));
    /** A parked pod is retried after this time, in case a helpful event was missed. */
    static final long MAX_PARKED_MILLIS = 60_000;
    /** The number of pods that one event retries without waiting for their backoff. */
    static final int AT_ONCE = 8;

    private static final Comparator<Entry> MOST_IMPORTANT_FIRST =
            Comparator.comparingInt((Entry entry) -> -entry.priority).thenComparingLong(entry -> entry.sequence);
    private static final Comparator<Entry> SOONEST_FIRST =
            Comparator.comparingLong((Entry entry) -> entry.dueMillis).thenComparingLong(entry -> entry.sequence);

    private enum Place {
        ACTIVE,
        PAUSED,
        PARKED,
        OUT
    }

    private static final class Entry {
        private final String key;
        private final int priority;
        private final long sequence;
        private Place place = Place.OUT;
        private int attempts;
        private long triedMillis;
        private long dueMillis;

        Entry(String key, int priority, long sequence) {
            this.key = key;
            this.priority = priority;
            this.sequence = sequence;
        }

        long pauseOverMillis() {
            return attempts == 0 ? 0 : triedMillis + pauseMillis(attempts);
        }
    }

    private final Map<String, Entry> entries = new HashMap<>();
    private final TreeSet<Entry> active = new TreeSet<>(MOST_IMPORTANT_FIRST);
    private final TreeSet<Entry> paused = new TreeSet<>(SOONEST_FIRST);
    private final TreeSet<Entry> parked = new TreeSet<>(SOONEST_FIRST);
    private long sequence;

    /** Queues a new or changed pod without backoff. */
    void add(String key, int priority) {
        remove(key);
        Entry entry = new Entry(key, priority, sequence++);
        entries.put(key, entry);
        move(entry, Place.ACTIVE);
    }

    void remove(String key) {
        Entry entry = entries.remove(key);
        if (entry != null) {
            move(entry, Place.OUT);
        }
    }

    boolean contains(String key) {
        return entries.containsKey(key);
    }

    /** Returns the next pod, which is queued again only by {@link #park}, {@link #pause} or {@link #add}. */
    Optional<String> poll(long nowMillis) {
        releaseDue(paused, nowMillis);
        releaseDue(parked, nowMillis);
        Entry entry = active.pollFirst();
        if (entry == null) {
            return Optional.empty();
        }
        entry.place = Place.OUT;
        entry.attempts++;
        entry.triedMillis = nowMillis;
        return Optional.of(entry.key);
    }

    /** Parks an unschedulable pod until it is woken or the time limit passes. */
    void park(String key, long nowMillis, long atMostMillis) {
        Entry entry = entries.get(key);
        if (entry != null) {
            long wait = Math.max(pauseMillis(entry.attempts), Math.min(atMostMillis, MAX_PARKED_MILLIS));
            place(entry, Place.PARKED, nowMillis + wait);
        }
    }

    /** Backs off after a transient failure. */
    void pause(String key, long nowMillis) {
        Entry entry = entries.get(key);
        if (entry != null) {
            place(entry, Place.PAUSED, nowMillis + pauseMillis(entry.attempts));
        }
    }

    /**
     * Wakes the matching parked pods: the {@link #AT_ONCE} most important immediately, and the others after their
     * backoff.
     */
    void wake(Predicate<String> helped, long nowMillis) {
        List<Entry> woken = new ArrayList<>();
        for (Entry entry : parked) {
            if (helped.test(entry.key)) {
                woken.add(entry);
            }
        }
        woken.sort(MOST_IMPORTANT_FIRST);
        for (int i = 0; i < woken.size(); i++) {
            Entry entry = woken.get(i);
            long dueMillis = entry.pauseOverMillis();
            if (i < AT_ONCE || dueMillis <= nowMillis) {
                move(entry, Place.ACTIVE);
            } else {
                place(entry, Place.PAUSED, dueMillis);
            }
        }
    }

    boolean hasParked() {
        return !parked.isEmpty();
    }

    /** Returns when {@link #poll} has a pod without further events, or empty for never. */
    Optional<Long> dueMillis(long nowMillis) {
        if (!active.isEmpty()) {
            return Optional.of(nowMillis);
        }
        Long due = paused.isEmpty() ? null : paused.first().dueMillis;
        if (!parked.isEmpty()) {
            due = earlier(due, parked.first().dueMillis);
        }
        return Optional.ofNullable(due);
    }

    private static long earlier(@Nullable Long one, long other) {
        return one == null ? other : Math.min(one, other);
    }

    static long pauseMillis(int attempts) {
        return BACKOFF.after(Math.max(1, attempts)).toMillis();
    }

    private void releaseDue(SortedSet<Entry> waiting, long nowMillis) {
        while (!waiting.isEmpty() && waiting.first().dueMillis <= nowMillis) {
            move(waiting.first(), Place.ACTIVE);
        }
    }

    private void place(Entry entry, Place place, long dueMillis) {
        move(entry, Place.OUT);
        entry.dueMillis = dueMillis;
        move(entry, place);
    }

    private void move(Entry entry, Place place) {
        switch (entry.place) {
            case ACTIVE -> active.remove(entry);
            case PAUSED -> paused.remove(entry);
            case PARKED -> parked.remove(entry);
            case OUT -> {}
        }
        entry.place = place;
        switch (place) {
            case ACTIVE -> active.add(entry);
            case PAUSED -> paused.add(entry);
            case PARKED -> parked.add(entry);
            case OUT -> {}
        }
    }
}
