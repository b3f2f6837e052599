// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.Preconditions;
import net.statemesh.objects.rules.Lifecycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies lifecycle rules, aborts abandoned uploads and erases deleted buckets, in batches that keep other writes
 * moving.
 */
final class Expiry {
    /** An upload that no lifecycle rule covers is aborted after this time. */
    private static final long MAX_UPLOAD_AGE_MILLIS = 30 * Dates.DAY_MILLIS;

    private static final int BATCH = 200;
    private static final String PAGE = Listings.RANGE + Listings.ORDER + " LIMIT " + BATCH;
    private static final Logger LOG = LoggerFactory.getLogger(Expiry.class);

    private final Database database;
    private final Buckets buckets;
    private final VersionRows rows;
    private final Uploads uploads;
    private final InstantSource clock;

    Expiry(Database database, Buckets buckets, VersionRows rows, Uploads uploads, InstantSource clock) {
        this.database = database;
        this.buckets = buckets;
        this.rows = rows;
        this.uploads = uploads;
        this.clock = clock;
    }

    void applyRules() {
        for (Bucket bucket : buckets.all()) {
            abortUploads(bucket);
            if (!bucket.rules().lifecycle().rules().isEmpty()) {
                expireVersions(bucket);
            }
        }
        for (long id : database.read(
                sql -> sql.list("SELECT id FROM buckets WHERE state = 'LOCKED'", row -> row.getLong(1)))) {
            database.change(sql -> {
                if (!Declared.hasLockedVersions(sql, id, clock.millis())) {
                    sql.update("UPDATE buckets SET state = 'DELETING' WHERE id = ? AND state = 'LOCKED'", id);
                }
            });
        }
    }

    private void abortUploads(Bucket bucket) {
        List<Upload> page = page(Uploads.SELECT, Upload::read, bucket.id(), "", Listings.BEFORE_ALL);
        for (;
                !page.isEmpty();
                page = page(
                        Uploads.SELECT,
                        Upload::read,
                        bucket.id(),
                        page.getLast().key(),
                        page.getLast().content())) {
            for (Upload upload : page) {
                long byRule = bucket.rules().lifecycle().abortMillis(upload.key(), upload.initiatedMillis());
                if ((byRule == Lifecycle.NEVER ? upload.initiatedMillis() + MAX_UPLOAD_AGE_MILLIS : byRule)
                        <= clock.millis()) {
                    database.change(sql -> uploads.remove(sql, bucket.id(), upload));
                    LOG.info("Aborted the expired upload {} in the bucket {}.", upload.id(), bucket.name());
                }
            }
        }
    }

    private void expireVersions(Bucket bucket) {
        Lifecycle lifecycle = bucket.rules().lifecycle();
        long expired = 0;
        long newer = 0;
        List<Version> page = page(VersionRows.SELECT, VersionRows::read, bucket.id(), "", Listings.BEFORE_ALL);
        for (;
                !page.isEmpty();
                page = page(
                        VersionRows.SELECT,
                        VersionRows::read,
                        bucket.id(),
                        page.getLast().key(),
                        page.getLast().position())) {
            List<Version> due = new ArrayList<>();
            for (Version version : page) {
                // This count only selects candidates. The transaction counts again.
                newer = version.isLatest() ? -1 : newer + 1;
                if (isDue(lifecycle, version, newer)) {
                    due.add(version);
                }
            }
            expired += due.isEmpty() ? 0 : database.write(sql -> expire(sql, bucket, due));
        }
        if (expired > 0) {
            LOG.info("Lifecycle rules expired {} versions in the bucket {}.", expired, bucket.name());
        }
    }

    private boolean isDue(Lifecycle lifecycle, Version version, long newerNoncurrent) {
        long now = clock.millis();
        if (!version.isLatest()) {
            return !version.lock().forbidsDeletion(now, false)
                    && lifecycle.expiresNoncurrent(version.subject(), version.replacedMillis(), newerNoncurrent, now);
        }
        return version.isMarker()
                ? lifecycle.removesMarker(version.subject(), version.modifiedMillis(), now)
                : lifecycle
                        .firstExpiry(version.subject(), version.modifiedMillis())
                        .filter(rule -> rule.expiryMillis(version.modifiedMillis()) <= now)
                        .isPresent();
    }

    /** Skips whatever has changed since the scan, including the rules themselves. */
    private int expire(Sql sql, Bucket scanned, List<Version> candidates) throws SQLException {
        Bucket bucket = buckets.find(scanned.name());
        if (bucket == null || bucket.id() != scanned.id()) {
            return 0;
        }
        boolean isVersioned = Usage.of(sql, bucket).versioning() != Bucket.Versioning.UNVERSIONED;
        int count = 0;
        for (Version version : candidates) {
            if (!VersionRows.find(sql, bucket.id(), version.key(), version.id()).equals(Optional.of(version))
                    || !isDue(bucket.rules().lifecycle(), version, neighbours(sql, bucket, version, "<") - 1)
                    || (version.isLatest() && version.isMarker() && neighbours(sql, bucket, version, ">") > 0)) {
                continue;
            }
            if (version.isLatest() && !version.isMarker() && isVersioned) {
                rows.add(sql, bucket, VersionRows.Draft.marker(version.key()), Preconditions.NONE);
            } else {
                rows.remove(sql, bucket.id(), version, false);
            }
            count++;
        }
        return count;
    }

    /** Counts the newer or the older versions of the key, but no more than a rule can ask for. */
    private static long neighbours(Sql sql, Bucket bucket, Version version, String comparison) throws SQLException {
        return sql.number(
                "SELECT count(*) FROM (SELECT 1 FROM versions WHERE bucket = ? AND key = ? AND position " + comparison
                        + " ? LIMIT 101)",
                bucket.id(),
                version.key().getBytes(UTF_8),
                version.position());
    }

    /** Erases one batch of a deleted bucket, and returns whether there was any. */
    boolean eraseSome() {
        long id = database.read(sql -> sql.number("SELECT id FROM buckets WHERE state = 'DELETING' LIMIT 1"));
        if (id == 0) {
            return false;
        }
        database.change(sql -> {
            List<Version> versions = sql.list(
                    VersionRows.SELECT_SUMMARY + " WHERE bucket = ? LIMIT " + BATCH, VersionRows::readSummary, id);
            List<Upload> open = sql.list(Uploads.SELECT + " WHERE bucket = ? LIMIT " + BATCH, Upload::read, id);
            for (Version version : versions) {
                rows.remove(sql, id, version, false);
            }
            for (Upload upload : open) {
                uploads.remove(sql, id, upload);
            }
            if (versions.isEmpty() && open.isEmpty()) {
                sql.update("DELETE FROM documents WHERE bucket = ?", id);
                sql.update("DELETE FROM buckets WHERE id = ?", id);
                buckets.forget(id);
            }
        });
        return true;
    }

    private <T> List<T> page(String select, Sql.Row<T> mapper, long bucket, String afterKey, long afterPosition) {
        return database.read(sql -> sql.list(
                select + PAGE, mapper, bucket, afterKey.getBytes(UTF_8), afterPosition, Listings.afterPrefix("")));
    }
}
