// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.sql.SQLException;
import net.statemesh.objects.protocol.S3Error;

/** A bucket's counters and limits, as one transaction sees them. */
record Usage(long bucket, Bucket.Versioning versioning, long bytes, long objects, long quotaBytes, long quotaObjects) {
    /** Refuses a bucket that stopped being active while the request was under way. */
    static Usage of(Sql sql, Bucket bucket) throws SQLException {
        return sql.first(
                        "SELECT versioning, bytes, objects, quota_bytes, quota_objects FROM buckets WHERE id = ? AND state = 'ACTIVE'",
                        row -> new Usage(
                                bucket.id(),
                                Bucket.Versioning.valueOf(row.getString(1)),
                                row.getLong(2),
                                row.getLong(3),
                                row.getLong(4),
                                row.getLong(5)),
                        bucket.id())
                .orElseThrow(() -> Buckets.missing(bucket.name()));
    }

    /** Only growth is refused, so a bucket above a lowered quota can still shrink. */
    void check(long moreBytes, long moreObjects) {
        if (moreBytes > 0 && quotaBytes > 0 && moreBytes > quotaBytes - bytes) {
            throw S3Error.QUOTA_EXCEEDED.with(
                    "The bucket holds " + bytes + " bytes, and " + moreBytes + " more exceed its quota of " + quotaBytes
                            + ". Delete objects, old versions or uploads, or raise the quota.");
        }
        if (moreObjects > 0 && quotaObjects > 0 && moreObjects > quotaObjects - objects) {
            throw S3Error.QUOTA_EXCEEDED.with("The bucket has reached its quota of " + quotaObjects
                    + " objects. Delete objects or old versions, or raise the quota.");
        }
    }

    void add(Sql sql, long moreBytes, long moreObjects) throws SQLException {
        check(moreBytes, moreObjects);
        count(sql, bucket, moreBytes, moreObjects);
    }

    static void count(Sql sql, long bucket, long moreBytes, long moreObjects) throws SQLException {
        if (moreBytes != 0 || moreObjects != 0) {
            sql.update(
                    "UPDATE buckets SET bytes = bytes + ?, objects = objects + ? WHERE id = ?",
                    moreBytes,
                    moreObjects,
                    bucket);
        }
    }
}
