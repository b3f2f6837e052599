// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.member;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.health.protocol.Timing;

/**
 * This node's lease. It is held while the master, or a majority of the node and its watchers, grants it, and for a
 * limited time after the watchers change. A grant counts from the time of the request, so it expires on the node before
 * the grantor assumes so. It is not held initially. Not thread-safe.
 */
final class NodeLease {
    private final SendTimes toMaster = new SendTimes();
    private final SendTimes toWatchers = new SendTimes();
    private final Map<Integer, Long> grantedUntilMillis = new HashMap<>();
    private List<Integer> watchers = List.of();
    /** The node has fewer than two watchers. Its lease never expires, so it is never fenced automatically. */
    private boolean alone;

    private long watchersUntilMillis = Long.MIN_VALUE;
    private long masterUntilMillis = Long.MIN_VALUE;
    /** The lease carried over from the previous watchers. */
    private long carriedUntilMillis = Long.MIN_VALUE;

    long nextToMaster(long nowMillis) {
        return toMaster.next(nowMillis);
    }

    long nextToWatchers(long nowMillis) {
        return toWatchers.next(nowMillis);
    }

    void assigned(List<Integer> newWatchers, long nowMillis) {
        if (newWatchers.equals(watchers) && alone == (Timing.grantsNeeded(newWatchers.size()) == 0)) {
            return;
        }
        carriedUntilMillis = Math.min(untilMillis(), nowMillis + Timing.LEASE_MILLIS);
        watchers = newWatchers;
        alone = Timing.grantsNeeded(watchers.size()) == 0;
        grantedUntilMillis.keySet().retainAll(watchers);
        countGrants();
    }

    void grantedByMaster(long heartbeat) {
        toMaster.sentMillis(heartbeat)
                .ifPresent(sent -> masterUntilMillis = Math.max(masterUntilMillis, sent + Timing.LEASE_MILLIS));
    }

    void grantedBy(int watcher, long heartbeat) {
        if (watchers.contains(watcher)) {
            toWatchers
                    .sentMillis(heartbeat)
                    .ifPresent(sent -> grantedUntilMillis.merge(watcher, sent + Timing.LEASE_MILLIS, Math::max));
            countGrants();
        }
    }

    /** Returns when the lease expires without further grants, possibly in the past. */
    long untilMillis() {
        return Math.max(carriedUntilMillis, Math.max(masterUntilMillis, watchersUntilMillis()));
    }

    long watchersUntilMillis() {
        return watchersUntilMillis;
    }

    private void countGrants() {
        int needed = Timing.grantsNeeded(watchers.size());
        if (needed == 0) {
            watchersUntilMillis = alone ? Long.MAX_VALUE : Long.MIN_VALUE;
            return;
        }
        long[] ends = new long[watchers.size()];
        for (int i = 0; i < ends.length; i++) {
            ends[i] = grantedUntilMillis.getOrDefault(watchers.get(i), Long.MIN_VALUE);
        }
        Arrays.sort(ends);
        watchersUntilMillis = ends[ends.length - needed];
    }
}
