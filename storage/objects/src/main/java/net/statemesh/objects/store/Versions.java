// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.objects.protocol.ByteRange;
import net.statemesh.objects.protocol.Checksum;
import net.statemesh.objects.protocol.Preconditions;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.rules.Lock;
import org.jspecify.annotations.Nullable;

/** Reads, writes and deletes objects. Callers check permissions. Without a version ID, the latest version is meant. */
public final class Versions {
    /** The largest object or part that one request can upload. */
    public static final long MAX_UPLOAD_BYTES = 5L << 30;

    /** Receives the version that a request addresses, which can be a delete marker, and chooses the bytes to read. */
    @FunctionalInterface
    public interface Selection {
        ByteRange choose(Version version, @Nullable Part part);
    }

    /** One key to delete. If an entity tag is given, the version must have it. */
    public record Deletion(
            String key,
            @Nullable String versionId,
            @Nullable String ifMatch,
            boolean bypassesGovernance) {}

    /**
     * The version is the delete marker that was added or the version that was removed. It is null if nothing changed.
     */
    public record Deleted(
            @Nullable Version version, @Nullable S3Exception refusal) {}

    private final Database database;
    private final DataFiles files;
    private final Space space;
    private final Segments segments;
    private final VersionRows rows;

    Versions(Database database, DataFiles files, Space space, Segments segments, VersionRows rows) {
        this.database = database;
        this.files = files;
        this.space = space;
        this.segments = segments;
        this.rows = rows;
    }

    /** Reads content to its end. The expected size is negative if it is unknown. */
    public Staged stage(InputStream content, long expectedBytes, long maxBytes) throws IOException {
        if (expectedBytes > maxBytes) {
            throw Staged.tooLarge(maxBytes);
        }
        Staged staged = new Staged(files, space);
        try {
            staged.receive(content, expectedBytes, maxBytes);
            return staged;
        } catch (IOException | RuntimeException e) {
            staged.close();
            throw e;
        }
    }

    /** Refuses a large write before its content is sent, if it would fail now. */
    public void checkEarly(Bucket bucket, String key, long size, Preconditions conditions) {
        if (size > Staged.MAX_INLINE_BYTES) {
            database.read(sql -> {
                Usage usage = Usage.of(sql, bucket);
                conditions.checkWrite(VersionRows.etagOf(VersionRows.find(sql, bucket.id(), key, null)));
                Optional<Version> replaced = usage.versioning() == Bucket.Versioning.ENABLED
                        ? Optional.empty()
                        : VersionRows.find(sql, bucket.id(), key, Version.NULL_ID);
                usage.check(size - replaced.map(Version::size).orElse(0L), replaced.isPresent() ? 0 : 1);
                return usage;
            });
        }
    }

    public Version put(
            Bucket bucket,
            String key,
            Staged staged,
            String etag,
            @Nullable Checksum checksum,
            Description description,
            Preconditions conditions) {
        Attributes attributes =
                new Attributes(description.headers(), description.tags(), checksum, null, 0, description.publicRead());
        return database.write(sql -> {
            long content = segments.newContent();
            Version version = rows.add(
                    sql,
                    bucket,
                    new VersionRows.Draft(
                            key, content, staged.size(), staged.size(), etag, description.lock(), attributes),
                    conditions);
            segments.insert(sql, content, new Part(1, 0, staged.size(), "", null, 0), staged);
            return version;
        });
    }

    /** Returns a version, which can be a delete marker. */
    public Version get(Bucket bucket, String key, @Nullable String versionId) {
        return database.read(sql -> existing(sql, bucket, key, versionId));
    }

    /** Returns the current version of a key, unless it is missing or a delete marker. */
    public Optional<Version> current(Bucket bucket, String key) {
        return database.read(sql -> VersionRows.find(sql, bucket.id(), key, null))
                .filter(version -> !version.isMarker());
    }

    /** If the part number is not 0, the selection also receives the part at that place in a multipart object. */
    public Content open(Bucket bucket, String key, @Nullable String versionId, int partNumber, Selection selection) {
        return files.lookUp(sql -> VersionRows.find(sql, bucket.id(), key, versionId, row -> {
                    // These queries share the version's snapshot only because they run inside its row mapper.
                    Version version = VersionRows.read(row);
                    Part part =
                            partNumber == 0 || partNumber > version.attributes().parts()
                                    ? null
                                    : Segments.parts(sql, version.content(), partNumber - 1, 1)
                                            .getFirst();
                    return new Content(sql, files, version, selection.choose(version, part));
                }))
                .orElseThrow(() -> missing(versionId));
    }

    public List<Part> parts(Version version, int afterNumber, int limit) {
        return database.read(sql -> Segments.parts(sql, version.content(), afterNumber, limit));
    }

    /** Applies all deletions in one commit. One that is refused changes nothing and does not affect the others. */
    public List<Deleted> delete(Bucket bucket, List<Deletion> deletions) {
        return database.write(sql -> {
            boolean isVersioned = Usage.of(sql, bucket).versioning() != Bucket.Versioning.UNVERSIONED;
            List<Deleted> results = new ArrayList<>();
            for (Deletion deletion : deletions) {
                try {
                    results.add(new Deleted(delete(sql, bucket, deletion, isVersioned), null));
                } catch (S3Exception e) {
                    results.add(new Deleted(null, e));
                }
            }
            return results;
        });
    }

    private @Nullable Version delete(Sql sql, Bucket bucket, Deletion deletion, boolean isVersioned)
            throws SQLException {
        Optional<Version> found = VersionRows.find(sql, bucket.id(), deletion.key, deletion.versionId);
        if (deletion.ifMatch != null) {
            new Preconditions(deletion.ifMatch, null, null, null).checkWrite(VersionRows.etagOf(found));
        }
        if (isVersioned && deletion.versionId == null) {
            return rows.add(sql, bucket, VersionRows.Draft.marker(deletion.key), Preconditions.NONE);
        }
        if (found.isPresent()) {
            rows.remove(sql, bucket.id(), found.get(), deletion.bypassesGovernance);
        }
        return found.orElse(null);
    }

    public Version setTags(Bucket bucket, String key, @Nullable String versionId, Map<String, String> tags) {
        return update(bucket, key, versionId, lock -> lock, attributes -> attributes.withTags(tags));
    }

    public Version setPublicRead(Bucket bucket, String key, @Nullable String versionId, boolean isPublic) {
        return update(bucket, key, versionId, lock -> lock, attributes -> attributes.withPublicRead(isPublic));
    }

    public Version changeLock(Bucket bucket, String key, @Nullable String versionId, UnaryOperator<Lock> change) {
        return update(bucket, key, versionId, change, attributes -> attributes);
    }

    private Version update(
            Bucket bucket,
            String key,
            @Nullable String versionId,
            UnaryOperator<Lock> lock,
            UnaryOperator<Attributes> attributes) {
        return database.write(sql -> {
            Usage.of(sql, bucket);
            Version version = requireObject(existing(sql, bucket, key, versionId), versionId);
            VersionRows.update(
                    sql, bucket.id(), version, lock.apply(version.lock()), attributes.apply(version.attributes()));
            return version;
        });
    }

    public static Version requireObject(Version version, @Nullable String versionId) {
        if (version.isMarker()) {
            throw versionId == null
                    ? missing(null)
                    : S3Error.METHOD_NOT_ALLOWED.with("The version is a delete marker.");
        }
        return version;
    }

    private static Version existing(Sql sql, Bucket bucket, String key, @Nullable String versionId)
            throws SQLException {
        return VersionRows.find(sql, bucket.id(), key, versionId).orElseThrow(() -> missing(versionId));
    }

    private static S3Exception missing(@Nullable String versionId) {
        return versionId == null
                ? S3Error.NO_SUCH_KEY.with("The specified key does not exist.")
                : S3Error.NO_SUCH_VERSION.with("The specified version does not exist.");
    }
}
