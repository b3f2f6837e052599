// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.Set;

/**
 * A node, as the placement of copies sees it.
 *
 * @param operator copies of a volume go to different ones where they can
 * @param silentMillis since its last report
 * @param copiesBytes of its disk, what copies take
 * @param failing volumes whose copy there fails
 */
public record Host(
        String name,
        String operator,
        Use use,
        long silentMillis,
        long freeBytes,
        long copiesBytes,
        long syncMicros,
        Set<String> failing) {
    /** Disks with protection against power loss stay well below; others do not reach it. */
    public static final long FAST_SYNC_MICROS = 500;

    private static final long AWAY_MILLIS = 3_000;

    /** What the zone wants of the node. */
    public enum Use {
        OPEN,
        /** Keeps its copies and gets no more. */
        CLOSED,
        /** Its copies move where there is room. */
        LEAVING
    }

    public boolean isAway() {
        return silentMillis > AWAY_MILLIS;
    }

    public boolean isFast() {
        return syncMicros <= FAST_SYNC_MICROS;
    }

    /** What volumes could take if all else on the disk stayed. */
    public long roomBytes() {
        return freeBytes + copiesBytes;
    }
}
