// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.replacement;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Limits how many applications move replicas off expelled nodes at once. Those replicas still serve, so their
 * replacements need not all start together. Not thread-safe.
 *
 * @param <K> the key of an application
 */
public final class Moves<K> {
    /** The concurrent applications per available node. Each moves one replica at a time. */
    public static final int PER_NODE = 2;

    /** A move that takes longer, for example for lack of capacity, continues without using a slot. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Map<K, Instant> since = new HashMap<>();

    /**
     * Returns the applications that may move. Each keeps its turn while it is stranded.
     *
     * @param stranded the applications with replicas on expelled nodes, most urgent first
     */
    public Set<K> next(SequencedSet<K> stranded, int nodes, Instant now) {
        since.keySet().retainAll(stranded);
        long moving = since.values().stream()
                .filter(begun -> Duration.between(begun, now).abs().compareTo(PATIENCE) < 0)
                .count();
        for (K application : stranded) {
            if (moving < (long) PER_NODE * nodes && since.putIfAbsent(application, now) == null) {
                moving++;
            }
        }
        return Set.copyOf(since.keySet());
    }
}
