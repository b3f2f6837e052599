// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import static java.util.Objects.requireNonNullElse;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.objects.protocol.Checksum;
import net.statemesh.objects.protocol.ChecksumAlgorithm;

/** The table of segments. The content of a version or an upload is a numbered list of them. */
final class Segments {
    private static final long IDS_PER_CONTENT = 16_384;

    private final DataFiles files;
    private final AtomicLong lastContent;

    Segments(Database database, DataFiles files) {
        this.files = files;
        lastContent = new AtomicLong(database.read(sql -> Math.max(
                sql.number("SELECT max(id) FROM segments") / IDS_PER_CONTENT,
                sql.number("SELECT max(position) FROM uploads"))));
    }

    long newContent() {
        return lastContent.incrementAndGet();
    }

    static long id(long content, long number) {
        return content * IDS_PER_CONTENT + number;
    }

    static long lastId(long content) {
        return id(content + 1, 0) - 1;
    }

    void insert(Sql sql, long content, Part part, Staged staged) throws SQLException {
        Checksum checksum = part.checksum();
        sql.update(
                "INSERT INTO segments VALUES (?, 0, ?, ?, ?, ?, ?, ?)",
                id(content, part.number()),
                part.size(),
                staged.file(),
                part.etag(),
                checksum == null ? null : checksum.algorithm() + ":" + checksum.value(),
                part.modifiedMillis(),
                staged.data());
        sql.afterCommit().add(staged::markStored);
    }

    /** Returns the number of bytes that were deleted. */
    long delete(Sql sql, long firstId, long lastId) throws SQLException {
        long bytes = 0;
        for (long[] row : sql.list(
                "DELETE FROM segments WHERE id BETWEEN ? AND ? RETURNING size, file",
                row -> new long[] {row.getLong(1), row.getLong(2)},
                firstId,
                lastId)) {
            bytes += row[0];
            if (row[1] != 0) {
                sql.afterCommit().add(() -> files.discard(row[1]));
            }
        }
        return bytes;
    }

    long delete(Sql sql, long content) throws SQLException {
        return delete(sql, id(content, 0), lastId(content));
    }

    static List<Part> parts(Sql sql, long content, int afterNumber, int limit) throws SQLException {
        return sql.list(
                "SELECT id, start, size, etag, checksum, modified FROM segments WHERE id > ? AND id <= ? ORDER BY id LIMIT ?",
                Segments::part,
                id(content, afterNumber),
                lastId(content),
                limit);
    }

    private static Part part(ResultSet row) throws SQLException {
        String[] checksum = requireNonNullElse(row.getString(5), "").split(":", 2);
        return new Part(
                (int) (row.getLong(1) % IDS_PER_CONTENT),
                row.getLong(2),
                row.getLong(3),
                row.getString(4),
                checksum.length == 2 ? new Checksum(ChecksumAlgorithm.valueOf(checksum[0]), checksum[1]) : null,
                row.getLong(6));
    }
}
