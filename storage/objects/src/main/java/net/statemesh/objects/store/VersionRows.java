// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Optional;
import net.statemesh.objects.protocol.Json;
import net.statemesh.objects.protocol.Preconditions;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.rules.Lock;
import org.jspecify.annotations.Nullable;

/** The table of versions. Every method runs inside a transaction. */
final class VersionRows {
    private static final String SUMMARY = "key, position, is_null, replaced, content, size, etag, modified";
    static final String SELECT_SUMMARY = "SELECT " + SUMMARY + " FROM versions";
    static final String SELECT = "SELECT " + SUMMARY + ", lock_mode, lock_until, legal_hold, attributes FROM versions";

    private static final String OF_KEY = " WHERE bucket = ? AND key = ?";
    private static final String ONE = OF_KEY + " AND position = ?";

    private final Segments segments;
    private final InstantSource clock;
    private long lastPosition;

    VersionRows(Segments segments, InstantSource clock) {
        this.segments = segments;
        this.clock = clock;
    }

    /** Finds a version by its ID, or the latest version, which can be a delete marker. */
    static Optional<Version> find(Sql sql, long bucket, String key, @Nullable String id) throws SQLException {
        return find(sql, bucket, key, id, VersionRows::read);
    }

    static <T> Optional<T> find(Sql sql, long bucket, String key, @Nullable String id, Sql.Row<T> mapper)
            throws SQLException {
        byte[] bytes = key.getBytes(UTF_8);
        if (id == null) {
            return sql.first(SELECT + OF_KEY + " ORDER BY position LIMIT 1", mapper, bucket, bytes);
        }
        return id.equals(Version.NULL_ID)
                ? sql.first(SELECT + OF_KEY + " AND is_null LIMIT 1", mapper, bucket, bytes)
                : sql.first(SELECT + ONE + " AND NOT is_null", mapper, bucket, bytes, Version.positionOf(id));
    }

    static Version read(ResultSet row) throws SQLException {
        return read(
                row,
                new Lock(Sql.text(row, 9), row.getLong(10), Sql.text(row, 11)),
                Json.read(row.getBytes(12), Attributes.class));
    }

    /** Reads a version without its lock and attributes, for listings. */
    static Version readSummary(ResultSet row) throws SQLException {
        return read(row, Lock.NONE, Attributes.NONE);
    }

    private static Version read(ResultSet row, Lock lock, Attributes attributes) throws SQLException {
        return new Version(
                Sql.text(row, 1),
                row.getLong(2),
                row.getBoolean(3),
                row.getLong(4),
                row.getLong(5),
                row.getLong(6),
                Sql.text(row, 7),
                row.getLong(8),
                lock,
                attributes);
    }

    static @Nullable String etagOf(Optional<Version> latest) {
        return latest.filter(version -> !version.isMarker()).map(Version::etag).orElse(null);
    }

    /**
     * The fields of a new version that do not depend on the bucket's state. {@code newBytes} are not yet counted in its
     * usage.
     */
    record Draft(String key, long content, long size, long newBytes, String etag, Lock lock, Attributes attributes) {
        static Draft marker(String key) {
            return new Draft(key, 0, 0, 0, "", Lock.NONE, Attributes.NONE);
        }
    }

    /** Adds the latest version of a key. Unless versioning is enabled, it replaces the key's null version. */
    Version add(Sql sql, Bucket bucket, Draft draft, Preconditions conditions) throws SQLException {
        Usage usage = Usage.of(sql, bucket);
        long now = clock.millis();
        byte[] key = draft.key.getBytes(UTF_8);
        Optional<Version> latest = find(sql, bucket.id(), draft.key, null);
        conditions.checkWrite(etagOf(latest));
        boolean isNull = usage.versioning() != Bucket.Versioning.ENABLED;
        Optional<Version> replaced = !isNull
                ? Optional.empty()
                : latest.isEmpty() || latest.get().isNull()
                        ? latest
                        : find(sql, bucket.id(), draft.key, Version.NULL_ID);
        usage.add(
                sql,
                draft.newBytes - replaced.map(Version::size).orElse(0L),
                (draft.content == 0 ? 0 : 1) - (etagOf(replaced) == null ? 0 : 1));
        if (replaced.isPresent()) {
            erase(sql, bucket.id(), replaced.get());
        }
        if (latest.isPresent() && !(isNull && latest.get().isNull())) {
            sql.update(
                    "UPDATE versions SET replaced = ?" + ONE,
                    Math.max(now, 1),
                    bucket.id(),
                    key,
                    latest.get().position());
        }
        // The time keeps IDs from being used again after a restart, and the latest version keeps the order if the clock
        // goes back.
        lastPosition =
                Math.min(Math.min(lastPosition, latest.map(Version::position).orElse(0L)) - 1, -now * 1000);
        Lock lock = draft.content == 0 ? Lock.NONE : bucket.rules().retention().applyTo(draft.lock, now);
        sql.update(
                "INSERT INTO versions VALUES (?, ?, ?, ?, 0, ?, ?, ?, ?, ?, ?, ?, ?)",
                bucket.id(),
                key,
                lastPosition,
                isNull,
                draft.content,
                draft.size,
                draft.etag,
                now,
                lock.mode(),
                lock.untilMillis(),
                lock.legalHold(),
                Json.write(draft.attributes));
        return new Version(
                draft.key, lastPosition, isNull, 0, draft.content, draft.size, draft.etag, now, lock, draft.attributes);
    }

    /**
     * Deletes a version permanently unless it is locked, and makes the next one the latest. Every deletion of a version
     * that can be locked passes here, but {@link #readSummary} omits the lock.
     */
    void remove(Sql sql, long bucket, Version version, boolean bypassesGovernance) throws SQLException {
        if (version.lock().forbidsDeletion(clock.millis(), bypassesGovernance)) {
            throw S3Error.ACCESS_DENIED.with("Access Denied because the version is under retention or legal hold.");
        }
        erase(sql, bucket, version);
        Usage.count(sql, bucket, -version.size(), version.isMarker() ? 0 : -1);
        if (version.isLatest()) {
            sql.update(
                    "UPDATE versions SET replaced = 0 WHERE bucket = ?1 AND key = ?2 AND position = (SELECT min(position) FROM versions WHERE bucket = ?1 AND key = ?2)",
                    bucket,
                    version.key().getBytes(UTF_8));
        }
    }

    private void erase(Sql sql, long bucket, Version version) throws SQLException {
        sql.update("DELETE FROM versions" + ONE, bucket, version.key().getBytes(UTF_8), version.position());
        if (!version.isMarker()) {
            segments.delete(sql, version.content());
        }
    }

    static void update(Sql sql, long bucket, Version version, Lock lock, Attributes attributes) throws SQLException {
        sql.update(
                "UPDATE versions SET lock_mode = ?, lock_until = ?, legal_hold = ?, attributes = ?" + ONE,
                lock.mode(),
                lock.untilMillis(),
                lock.legalHold(),
                Json.write(attributes),
                bucket,
                version.key().getBytes(UTF_8),
                version.position());
    }
}
