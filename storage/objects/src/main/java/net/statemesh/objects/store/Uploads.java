// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import net.statemesh.objects.protocol.Checksum;
import net.statemesh.objects.protocol.ChecksumAlgorithm;
import net.statemesh.objects.protocol.Json;
import net.statemesh.objects.protocol.S3Error;
import org.jspecify.annotations.Nullable;

/** Multipart uploads. Completing one only changes rows, and copies no data file. */
public final class Uploads {
    public static final int MAX_PARTS = 10_000;

    static final String SELECT = "SELECT key, position, initiated, settings FROM uploads";

    private static final String ONE = " WHERE bucket = ? AND key = ? AND position = ?";

    private final Database database;
    private final Segments segments;
    private final VersionRows rows;
    private final InstantSource clock;

    Uploads(Database database, Segments segments, VersionRows rows, InstantSource clock) {
        this.database = database;
        this.segments = segments;
        this.rows = rows;
        this.clock = clock;
    }

    public Upload create(
            Bucket bucket,
            String key,
            Description description,
            @Nullable ChecksumAlgorithm algorithm,
            boolean isComposite) {
        Upload.Settings settings =
                new Upload.Settings(UUID.randomUUID().toString().replace("-", ""), description, algorithm, isComposite);
        Upload upload = new Upload(key, segments.newContent(), clock.millis(), settings);
        database.change(sql -> {
            Usage.of(sql, bucket);
            sql.update(
                    "INSERT INTO uploads VALUES (?, ?, ?, ?, ?)",
                    bucket.id(),
                    key.getBytes(UTF_8),
                    upload.content(),
                    upload.initiatedMillis(),
                    Json.write(settings));
        });
        return upload;
    }

    public Upload get(Bucket bucket, String key, String id) {
        return database.read(sql -> existing(sql, bucket, key, id));
    }

    /** Refuses a part before its content is sent, if it would exceed the quota now. */
    public void checkEarly(Bucket bucket, Upload upload, int number, long size) {
        database.read(sql -> {
            Usage.of(sql, bucket)
                    .check(
                            size
                                    - sql.number(
                                            "SELECT size FROM segments WHERE id = ?",
                                            Segments.id(upload.content(), number)),
                            0);
            return true;
        });
    }

    public Part putPart(
            Bucket bucket, Upload upload, int number, Staged staged, String etag, @Nullable Checksum checksum) {
        Part part = new Part(number, 0, staged.size(), etag, checksum, clock.millis());
        database.change(sql -> {
            existing(sql, bucket, upload.key(), upload.id());
            long id = Segments.id(upload.content(), number);
            Usage.of(sql, bucket).add(sql, staged.size() - segments.delete(sql, id, id), 0);
            segments.insert(sql, upload.content(), part, staged);
        });
        return part;
    }

    public List<Part> parts(Upload upload, int afterNumber, int limit) {
        return database.read(sql -> Segments.parts(sql, upload.content(), afterNumber, limit));
    }

    /** Repeating a completion returns the same version while that version is the latest. */
    public Version complete(Bucket bucket, String key, String id, Completion completion) {
        String etag = completion.etag();
        return database.write(sql -> {
            Optional<Version> completed = VersionRows.find(sql, bucket.id(), key, null)
                    .filter(latest -> id.equals(latest.attributes().uploadId()) && etag.equals(latest.etag()));
            if (completed.isPresent()) {
                return completed.get();
            }
            Upload upload = existing(sql, bucket, key, id);
            List<Part> uploaded = Segments.parts(sql, upload.content(), 0, MAX_PARTS);
            List<Part> chosen = completion.choose(uploaded);
            Description description = upload.settings().description();
            Attributes attributes = new Attributes(
                    description.headers(),
                    description.tags(),
                    completion.checksumOf(upload.settings(), chosen),
                    id,
                    chosen.size(),
                    description.publicRead());
            long size = arrange(sql, upload.content(), chosen);
            sql.update("DELETE FROM uploads" + ONE, bucket.id(), key.getBytes(UTF_8), upload.content());
            long unusedBytes = uploaded.stream().mapToLong(Part::size).sum() - size;
            return rows.add(
                    sql,
                    bucket,
                    new VersionRows.Draft(
                            key, upload.content(), size, -unusedBytes, etag, description.lock(), attributes),
                    completion.conditions());
        });
    }

    /**
     * Deletes the parts that were not chosen, numbers the others from 1, and gives them their offsets. Returns their
     * total size.
     */
    private long arrange(Sql sql, long content, List<Part> chosen) throws SQLException {
        long start = 0;
        int count = 0;
        for (Part part : chosen) {
            long newId = Segments.id(content, ++count);
            long oldId = Segments.id(content, part.number());
            if (newId != oldId) {
                segments.delete(sql, newId, oldId - 1);
            }
            sql.update("UPDATE segments SET id = ?, start = ? WHERE id = ?", newId, start, oldId);
            start += part.size();
        }
        segments.delete(sql, Segments.id(content, count + 1L), Segments.lastId(content));
        return start;
    }

    public void abort(Bucket bucket, String key, String id) {
        database.change(sql -> remove(sql, bucket.id(), existing(sql, bucket, key, id)));
    }

    /** Does nothing if the upload was completed or aborted meanwhile. */
    void remove(Sql sql, long bucket, Upload upload) throws SQLException {
        if (sql.update("DELETE FROM uploads" + ONE, bucket, upload.key().getBytes(UTF_8), upload.content()) != 0) {
            Usage.count(sql, bucket, -segments.delete(sql, upload.content()), 0);
        }
    }

    private static Upload existing(Sql sql, Bucket bucket, String key, String id) throws SQLException {
        return sql.first(SELECT + ONE, Upload::read, bucket.id(), key.getBytes(UTF_8), Upload.contentOf(id))
                .filter(upload -> upload.id().equals(id))
                .orElseThrow(() -> S3Error.NO_SUCH_UPLOAD.with(
                        "The upload does not exist. It may have been aborted or completed."));
    }
}
