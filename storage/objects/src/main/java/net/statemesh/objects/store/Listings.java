// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Pages of objects, versions and uploads in the order of their keys' bytes. A page costs one index seek, and one more
 * per common prefix. Listed versions lack their locks and attributes.
 */
public final class Listings {
    static final String RANGE = " WHERE bucket = ? AND (key, position) > (?, ?) AND key < ?";
    static final String ORDER = " ORDER BY key, position";
    static final long BEFORE_ALL = Long.MIN_VALUE;

    private static final long AFTER_ALL = Long.MAX_VALUE;
    /** A page of very long keys ends early, because escaping can make its document five times as large. */
    private static final int MAX_PAGE_KEY_BYTES = 256 << 10;

    private static final String OBJECTS =
            VersionRows.SELECT_SUMMARY + " INDEXED BY live" + RANGE + " AND replaced = 0 AND content != 0" + ORDER;
    private static final String VERSIONS = VersionRows.SELECT_SUMMARY + RANGE + ORDER;
    private static final String UPLOADS = Uploads.SELECT + RANGE + ORDER;

    /** The delimiter and the marker are empty if the request has none. */
    public record Query(String prefix, String delimiter, String marker, int limit) {}

    /**
     * One page.
     *
     * @param nextMarker The last key or common prefix, or null if this is the last page.
     * @param nextEntry The last entry, if the page ends with one and is not the last page.
     */
    public record Page<T>(
            List<T> entries,
            List<String> prefixes,
            @Nullable String nextMarker,
            @Nullable T nextEntry) {}

    private final Database database;

    Listings(Database database) {
        this.database = database;
    }

    public Page<Version> objects(Bucket bucket, Query query) {
        return database.read(sql -> new Scan<>(query, VersionRows::readSummary, AFTER_ALL).run(sql, OBJECTS, bucket));
    }

    /**
     * If the marker is a null version that no longer exists, its key is listed again, so that no version is skipped.
     */
    public Page<Version> versions(Bucket bucket, Query query, String versionMarker) {
        return database.read(sql -> {
            long position = switch (versionMarker) {
                case "" -> AFTER_ALL;
                case Version.NULL_ID ->
                    VersionRows.find(sql, bucket.id(), query.marker, versionMarker)
                            .map(Version::position)
                            .orElse(BEFORE_ALL);
                default -> Version.positionOf(versionMarker);
            };
            return new Scan<>(query, VersionRows::readSummary, position).run(sql, VERSIONS, bucket);
        });
    }

    public Page<Upload> uploads(Bucket bucket, Query query, String uploadMarker) {
        return database.read(sql -> new Scan<>(
                        query, Upload::read, uploadMarker.isEmpty() ? AFTER_ALL : Upload.contentOf(uploadMarker))
                .run(sql, UPLOADS, bucket));
    }

    /** UTF-8 never contains the byte 0xFF, so the result follows every key with this prefix. */
    static byte[] afterPrefix(String prefix) {
        byte[] bytes = (prefix + " ").getBytes(UTF_8);
        bytes[bytes.length - 1] = (byte) 0xff;
        return bytes;
    }

    private static final class Scan<T> {
        private final Query query;
        private final Sql.Row<T> mapper;
        private final byte[] marker;
        private final List<T> entries = new ArrayList<>();
        private final List<String> prefixes = new ArrayList<>();
        private byte @Nullable [] seekKey;
        private long seekPosition;
        private @Nullable String last;
        private @Nullable T lastEntry;
        private int keyBytes;
        private boolean isTruncated;

        Scan(Query query, Sql.Row<T> mapper, long markerPosition) {
            this.query = query;
            this.mapper = mapper;
            marker = query.marker.getBytes(UTF_8);
            byte[] prefix = query.prefix.getBytes(UTF_8);
            boolean startsAtMarker = Arrays.compareUnsigned(marker, prefix) >= 0;
            seekKey = startsAtMarker ? marker : prefix;
            seekPosition = startsAtMarker ? markerPosition : BEFORE_ALL;
        }

        Page<T> run(Sql sql, String statement, Bucket bucket) throws SQLException {
            while (seekKey != null && query.limit > 0) {
                byte[] from = seekKey;
                seekKey = null;
                sql.scan(statement, this::visit, bucket.id(), from, seekPosition, afterPrefix(query.prefix));
            }
            return isTruncated
                    ? new Page<>(entries, prefixes, last, lastEntry)
                    : new Page<>(entries, prefixes, null, null);
        }

        private boolean visit(ResultSet row) throws SQLException {
            if (entries.size() + prefixes.size() == query.limit || keyBytes > MAX_PAGE_KEY_BYTES) {
                isTruncated = true;
                return false;
            }
            byte[] bytes = row.getBytes(1);
            keyBytes += bytes.length;
            String key = new String(bytes, UTF_8);
            int cut = query.delimiter.isEmpty() ? -1 : key.indexOf(query.delimiter, query.prefix.length());
            if (cut < 0) {
                last = key;
                lastEntry = mapper.read(row);
                return entries.add(lastEntry);
            }
            String prefix = key.substring(0, cut + query.delimiter.length());
            if (Arrays.compareUnsigned(prefix.getBytes(UTF_8), marker) > 0) {
                prefixes.add(prefix);
                last = prefix;
                lastEntry = null;
            }
            seekKey = afterPrefix(prefix);
            return false;
        }
    }
}
