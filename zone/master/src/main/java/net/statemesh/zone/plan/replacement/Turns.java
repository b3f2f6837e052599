// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.replacement;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Limits and orders the replacement of dead nodes' replicas. Too many concurrent starts would slow each other until
 * none became ready in time, so at most {@link #STARTING_PER_NODE} per remaining node start at once. Higher priority
 * goes first, and then the application with the fewest ready replicas. Not thread-safe.
 */
public final class Turns {
    public static final int STARTING_PER_NODE = 8;
    /** The time after which an unready replacement or an unused turn frees its slot. */
    public static final Duration PATIENCE = Duration.ofSeconds(20);

    private record Need(String application, int priority, int ready, int missing) {
        private static final Comparator<Need> ORDER = Comparator.comparingInt(Need::priority)
                .reversed()
                .thenComparingInt(Need::ready)
                .thenComparing(Need::application);
    }

    private final TreeSet<Need> order = new TreeSet<>(Need.ORDER);
    private final Map<String, Need> needs = new HashMap<>();
    /** When each application was offered a turn that it has not taken. */
    private final Map<String, Instant> offered = new HashMap<>();

    /** The start times of pending replacements, by application and pod name. */
    private final Map<String, Map<String, Instant>> starting = new LinkedHashMap<>();

    private int startingCount;

    /**
     * Sets how many replicas an application must create, which reserves its place in the order.
     *
     * @param priority higher values go first
     */
    public void need(String application, int priority, int ready, int missing) {
        Need before = needs.remove(application);
        if (before != null) {
            order.remove(before);
            offered.remove(application);
        }
        if (missing > 0) {
            Need need = new Need(application, priority, ready, missing);
            needs.put(application, need);
            order.add(need);
        }
    }

    /** Returns how many replicas the application may create now. */
    public int granted(String application, int nodes, Instant now) {
        Need own = needs.get(application);
        if (own == null) {
            return 0;
        }
        expire(now);
        int free = nodes * STARTING_PER_NODE - startingCount;
        for (Iterator<Need> ahead = order.iterator(); free > 0 && ahead.hasNext(); ) {
            Need next = ahead.next();
            if (next.equals(own)) {
                return Math.min(free, own.missing());
            }
            free -= reserved(next, now);
        }
        return 0;
    }

    /** Records that a replacement was created. */
    public void started(String application, String replica, Instant now) {
        Instant before =
                starting.computeIfAbsent(application, first -> new HashMap<>()).put(replica, now);
        startingCount += before == null ? 1 : 0;
    }

    /** Keeps only these of the application's pending replacements, and returns whether slots were freed. */
    public boolean onTheirWay(String application, Set<String> replicas) {
        Map<String, Instant> own = starting.get(application);
        if (own == null) {
            return false;
        }
        int before = own.size();
        own.keySet().retainAll(replicas);
        startingCount -= before - own.size();
        if (own.isEmpty()) {
            starting.remove(application);
        }
        return own.size() < before;
    }

    /** Returns the applications that may create a replica now, in order. */
    public List<String> next(int nodes, Instant now) {
        expire(now);
        List<String> next = new ArrayList<>();
        int free = nodes * STARTING_PER_NODE - startingCount;
        for (Iterator<Need> ahead = order.iterator(); free > 0 && ahead.hasNext(); ) {
            Need need = ahead.next();
            next.add(need.application());
            free -= reserved(need, now);
        }
        return next;
    }

    public void forget(String application) {
        need(application, 0, 0, 0);
        onTheirWay(application, Set.of());
    }

    /** Returns whether no replacement is needed or pending. */
    public boolean isIdle() {
        return needs.isEmpty() && startingCount == 0;
    }

    /** Returns the slots reserved for an application until its turn expires. */
    private int reserved(Need need, Instant now) {
        Instant since = offered.computeIfAbsent(need.application(), first -> now);
        return isWithinTimeout(since, now) ? need.missing() : 0;
    }

    private void expire(Instant now) {
        for (Iterator<Map<String, Instant>> each = starting.values().iterator(); each.hasNext(); ) {
            Map<String, Instant> replicas = each.next();
            int before = replicas.size();
            replicas.values().removeIf(since -> !isWithinTimeout(since, now));
            startingCount -= before - replicas.size();
            if (replicas.isEmpty()) {
                each.remove();
            }
        }
    }

    private static boolean isWithinTimeout(Instant since, Instant now) {
        return Duration.between(since, now).compareTo(PATIENCE) < 0;
    }
}
