// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.event;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Deduplicates and rate-limits Events, so that a probe that fails every second cannot flood the API. A repeated Event
 * increments the count of the first, and each pod has a token bucket. The class is not thread-safe.
 */
final class EventSeries {
    /** The longest gap after which an Event still counts as a repetition. */
    static final Duration SERIES = Duration.ofHours(1);
    /** The size of a pod's token bucket. */
    static final int BURST = 25;
    /** The time to earn one token. */
    static final Duration REFILL = Duration.ofSeconds(30);

    private static final int MAX_REMEMBERED = 2_000;

    private record Kind(String podUid, String reason, String message) {}

    private record Written(String name, int count, Instant at) {}

    private record Budget(double events, Instant at) {}

    private final Map<Kind, Written> written = bounded();
    private final Map<String, Budget> budgets = bounded();

    sealed interface Verdict {
        /** The Event must be created. */
        record First() implements Verdict {}

        /** The Event repeats the named one. The count includes this occurrence. */
        record Repeats(String name, int count) implements Verdict {}

        /** The Event is dropped by the rate limit. */
        record TooMany() implements Verdict {}
    }

    Verdict next(String podUid, String reason, String message, Instant now) {
        if (!spend(podUid, now)) {
            return new Verdict.TooMany();
        }
        Written before = written.get(new Kind(podUid, reason, message));
        return before == null || before.at().plus(SERIES).isBefore(now)
                ? new Verdict.First()
                : new Verdict.Repeats(before.name(), before.count() + 1);
    }

    /** Records that the API server stored the Event. */
    void wrote(String podUid, String reason, String message, String name, int count, Instant now) {
        written.put(new Kind(podUid, reason, message), new Written(name, count, now));
    }

    private boolean spend(String podUid, Instant now) {
        Budget before = budgets.getOrDefault(podUid, new Budget(BURST, now));
        double earned = Math.max(0, Duration.between(before.at(), now).toMillis()) / (double) REFILL.toMillis();
        double left = Math.min(BURST, before.events() + earned);
        boolean enough = left >= 1;
        budgets.put(podUid, new Budget(enough ? left - 1 : left, now));
        return enough;
    }

    private static <K, V> Map<K, V> bounded() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > MAX_REMEMBERED;
            }
        };
    }
}
