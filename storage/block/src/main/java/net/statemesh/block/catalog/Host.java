// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.Set;

/**
 * A node, as replica placement sees it.
 *
 * @param operator placement spreads a volume's replicas across operators
 * @param silentMillis the age of its last report
 * @param copiesBytes the disk space that replicas use
 * @param failing volumes whose replica there is failing
 */
public record Host(
        String name,
        String operator,
        Use use,
        long silentMillis,
        long freeBytes,
        long copiesBytes,
        long syncMicros,
        Set<String> failing,
        Tier tier) {
    /** Only disks with power-loss protection sync this fast. */
    public static final long FAST_SYNC_MICROS = 500;

    private static final long AWAY_MILLIS = 3_000;

    public enum Use {
        OPEN,
        /** Keeps its replicas and gets no more. */
        CLOSED,
        /** Its replicas move to other nodes. */
        LEAVING
    }

    /** How far the zone trusts a node, from the lowest tier to the highest. */
    public enum Tier {
        PROBATION,
        MEASURED,
        VOUCHED;

        public boolean isAtLeast(Tier other) {
            return compareTo(other) >= 0;
        }
    }

    public Host {
        tier = tier == null ? Tier.VOUCHED : tier; // earlier versions send none
    }

    public Host(
            String name,
            String operator,
            Use use,
            long silentMillis,
            long freeBytes,
            long copiesBytes,
            long syncMicros,
            Set<String> failing) {
        this(name, operator, use, silentMillis, freeBytes, copiesBytes, syncMicros, failing, Tier.VOUCHED);
    }

    public boolean isVouched() {
        return tier == Tier.VOUCHED;
    }

    public boolean isAway() {
        return silentMillis > AWAY_MILLIS;
    }

    public boolean isFast() {
        return syncMicros <= FAST_SYNC_MICROS;
    }

    /** Returns the capacity for replicas, used or free. */
    public long roomBytes() {
        return freeBytes + copiesBytes;
    }
}
