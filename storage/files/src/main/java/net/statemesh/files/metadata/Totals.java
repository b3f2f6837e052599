// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import net.statemesh.files.model.Quota;

/**
 * The counters of a file system.
 *
 * @param usedBytes the used bytes of the files that have a name
 * @param inodes the inodes that have a name
 * @param deletedBytes the used bytes of deleted files that may still be open
 */
public record Totals(long nextInode, long usedBytes, long inodes, long deletedBytes, long stagedBytes, Quota quota) {
    /** More than a client writes and deletes in the seconds until a closed file is purged. */
    private static final long MIN_DELETED_ALLOWANCE_BYTES = 4L << 30;

    public static Totals of(Records records) {
        return records.find(RecordKeys.TOTALS, Totals.class).orElseThrow();
    }

    public Totals plus(long used, long moreInodes, long deleted, long staged) {
        return new Totals(
                nextInode, usedBytes + used, inodes + moreInodes, deletedBytes + deleted, stagedBytes + staged, quota);
    }

    public Totals skipInodes(long count) {
        return new Totals(nextInode + count, usedBytes, inodes, deletedBytes, stagedBytes, quota);
    }

    public Totals withQuota(Quota newQuota) {
        return new Totals(nextInode, usedBytes, inodes, deletedBytes, stagedBytes, newQuota);
    }

    /**
     * Deleting a file frees its quota at once. Deleted files have an allowance of their own, because they stay until no
     * client has them open.
     */
    boolean exceedsByteQuota() {
        return quota.bytes() > 0
                && (usedBytes > quota.bytes()
                        || usedBytes + deletedBytes - quota.bytes()
                                > Math.max(quota.bytes(), MIN_DELETED_ALLOWANCE_BYTES));
    }
}
