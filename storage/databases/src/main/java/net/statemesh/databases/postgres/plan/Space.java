// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres.plan;

import net.statemesh.databases.engine.Capacity;

/**
 * Divides a volume. As it fills, a test restore is cancelled first, then unarchived WAL is discarded, and only then does
 * the database become read-only.
 */
public record Space(long totalBytes, long freeBytes) {
    public static final long SEGMENT_BYTES = 16L << 20;

    /** The size of a file whose removal lets a server on a full volume finish its crash recovery. */
    public static final long RESERVE_BYTES = 3 * SEGMENT_BYTES;

    /** A working archive has this many segments in flight. */
    private static final int USUAL_QUEUE_SEGMENTS = 2;

    private static final long MAX_QUEUE_BYTES = 64L << 30;
    private static final long COPY_WAL_BYTES = 6 * SEGMENT_BYTES;

    private long margin() {
        return new Capacity(totalBytes, freeBytes).marginBytes();
    }

    public long maxWalBytes() {
        return Math.clamp(totalBytes / 5, 4 * SEGMENT_BYTES, 4L << 30);
    }

    /** Whether anything but the database itself may take space. */
    public boolean hasSpare() {
        return freeBytes >= 3 * margin();
    }

    /** Returns by how much the free space is too small for a copy of a database, or 0. */
    public long missingForCopy(long databaseBytes) {
        return Math.max(0, databaseBytes + COPY_WAL_BYTES + 3 * margin() - freeBytes);
    }

    public boolean mustDiscard(int queuedSegments) {
        return queuedSegments * SEGMENT_BYTES > Math.min(totalBytes / 4, MAX_QUEUE_BYTES)
                || (queuedSegments > USUAL_QUEUE_SEGMENTS && freeBytes < 2 * margin());
    }

    /** The way back needs more space than the release of the reserve provides. */
    public boolean isReadOnly(boolean wasReadOnly) {
        return freeBytes < (wasReadOnly ? 2 : 1) * margin();
    }

    /** A backup starts several WAL segments. */
    public boolean allowsBackup() {
        return freeBytes >= RESERVE_BYTES + SEGMENT_BYTES;
    }

    public boolean needsReserve() {
        return freeBytes < SEGMENT_BYTES + (1 << 20);
    }
}
