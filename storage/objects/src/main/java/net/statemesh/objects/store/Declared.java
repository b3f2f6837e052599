// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.sql.SQLException;
import net.statemesh.objects.declaration.Declaration;

/** Brings the table of buckets in line with a declaration. */
final class Declared {
    private Declared() {}

    static void apply(Sql sql, Declaration declaration, long nowMillis) throws SQLException {
        sql.update("REPLACE INTO declaration VALUES (1, ?)", (Object) declaration.toJson());
        sql.update("UPDATE buckets SET state = 'UNDECLARED' WHERE declared AND state IN ('ACTIVE', 'LOCKED')");
        for (Declaration.Bucket bucket : declaration.buckets()) {
            activate(sql, bucket, nowMillis);
        }
        for (String uid : declaration.deleted()) {
            long id = sql.number("SELECT id FROM buckets WHERE uid = ? AND state != 'DELETING'", uid);
            sql.update(
                    "UPDATE buckets SET state = ? WHERE id = ?",
                    hasLockedVersions(sql, id, nowMillis) ? "LOCKED" : "DELETING",
                    id);
        }
    }

    private static void activate(Sql sql, Declaration.Bucket bucket, long nowMillis) throws SQLException {
        // A bucket that is partly erased never returns. Its UID is freed for a new one.
        sql.update("UPDATE buckets SET uid = uid || '/' || id WHERE uid = ? AND state = 'DELETING'", bucket.uid());
        // A bucket that was created through the S3 API gives up the name, and keeps its data.
        sql.update("UPDATE buckets SET state = 'UNDECLARED' WHERE name = ? AND state = 'ACTIVE'", bucket.name());
        sql.update(
                "INSERT INTO buckets (uid, name, created, declared) VALUES (?, ?, ?, 1) ON CONFLICT (uid) DO NOTHING",
                bucket.uid(),
                bucket.name(),
                nowMillis);
        sql.update(
                """
                UPDATE buckets SET name = ?, declared = 1, state = 'ACTIVE', quota_bytes = ?, quota_objects = ?, public_read = ?,
                  object_lock = object_lock OR ?, versioning = iif(?, 'ENABLED', versioning) WHERE uid = ?""",
                bucket.name(),
                bucket.quotaBytes(),
                bucket.quotaObjects(),
                bucket.publicRead(),
                bucket.objectLock(),
                bucket.versioning() || bucket.objectLock(),
                bucket.uid());
    }

    static boolean hasLockedVersions(Sql sql, long bucket, long nowMillis) throws SQLException {
        return sql.number("SELECT object_lock FROM buckets WHERE id = ?", bucket) != 0
                && sql.number(
                                "SELECT 1 FROM versions WHERE bucket = ? AND (legal_hold = 'ON' OR lock_until > ?) LIMIT 1",
                                bucket,
                                nowMillis)
                        != 0;
    }
}
