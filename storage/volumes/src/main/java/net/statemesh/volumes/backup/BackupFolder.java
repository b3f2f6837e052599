// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.wire.Json;

/**
 * The layout of a backup folder, and its objects in decrypted form. A read returns empty for an object that is missing
 * or corrupt.
 */
record BackupFolder(Bucket bucket, BackupKey key) {
    static final String INDEXES = "backups/";
    static final String EXTENTS = "extents/";
    static final String MARKS = "verified/";

    /** A second instance of the label and of each index, because losing either would cost more than one extent. */
    static final String DUPLICATES = "duplicates/";

    static final int EXTENT_BYTES = Geometry.STANDARD.extentBytes();

    /** The most extents with data in one backup: its index is held in memory. */
    static final int MAX_EXTENTS = 1 << 20;

    private static final int MAX_INDEX_BYTES = 128 * MAX_EXTENTS;
    private static final Pattern OBJECT = Pattern.compile("[0-9a-f]{64}");

    /** @param digest the extent's digest in the volume; while it is unchanged, the extent need not be read again */
    record Part(long digest, String object) {}

    /** The content of one backup: which object holds each extent that has data. */
    record Index(long sizeBytes, Map<Integer, Part> extents) {
        Index {
            extents.values().forEach(part -> Objects.requireNonNull(part.object()));
        }
    }

    /** Objects with other names were not written by StateMesh, and are never deleted. */
    Set<String> listExtents() throws IOException {
        Set<String> objects = bucket.list(EXTENTS);
        objects.removeIf(OBJECT.asMatchPredicate().negate());
        return objects;
    }

    Optional<byte[]> extent(String object) throws IOException {
        return get(EXTENTS + object, EXTENT_BYTES)
                .filter(clear -> key.nameOf(clear).equals(object));
    }

    Optional<Index> index(String backup) throws IOException {
        Optional<Index> index = read(INDEXES + backup, MAX_INDEX_BYTES, Index.class);
        return index.isPresent() ? index : read(DUPLICATES + backup, MAX_INDEX_BYTES, Index.class);
    }

    BackupHistory history() throws IOException {
        Set<String> marked = bucket.list(MARKS);
        marked.removeIf(BackupName.FORM.asMatchPredicate().negate());
        Map<String, VerificationMark> marks = new ConcurrentHashMap<>();
        Parallel.forEach(
                marked,
                name -> read(MARKS + name, EXTENT_BYTES, VerificationMark.class)
                        .ifPresent(mark -> marks.put(name, mark)));
        Set<String> names = new HashSet<>(marked);
        bucket.list(INDEXES).stream().filter(BackupName.FORM.asMatchPredicate()).forEach(names::add);
        return new BackupHistory(names, marks);
    }

    /**
     * The objects that make up a backup apart from its extents. An interrupted deletion in this order leaves a backup
     * that can still be read.
     */
    static List<String> objectsOf(String backup) {
        return List.of(MARKS + backup, DUPLICATES + backup, INDEXES + backup);
    }

    /** Returns the number of bytes uploaded. */
    int put(String name, byte[] clear) throws IOException {
        byte[] sealed = key.seal(name, clear);
        bucket.put(name, sealed);
        return sealed.length;
    }

    private <T> Optional<T> read(String name, int maxBytes, Class<T> type) throws IOException {
        Optional<byte[]> json = get(name, maxBytes);
        try {
            return json.map(bytes -> Json.read(bytes, type));
        } catch (UncheckedIOException _) {
            return Optional.empty();
        }
    }

    Optional<byte[]> get(String name, int maxBytes) throws IOException {
        return bucket.get(name, maxBytes + EXTENT_BYTES).flatMap(stored -> key.open(name, stored, maxBytes));
    }
}
