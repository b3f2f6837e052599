// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.replacement;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Which applications may move replicas away from expelled nodes now. Those replicas still serve, so there is no hurry that would be worth starting
 * all their successors at once. Not safe for use by several threads.
 *
 * @param <K> names an application
 */
public final class Moves<K> {
    /** Applications that move at a time, for each node that can take their replicas. Each moves one replica after the other. */
    public static final int PER_NODE = 2;

    /** One that is not through by then, for want of room perhaps, goes on without holding up the others. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Map<K, Instant> since = new HashMap<>();

    /**
     * Those whose turn it is; they keep it while they are among the stranded.
     *
     * @param stranded all that have replicas on such nodes, the most urgent first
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
