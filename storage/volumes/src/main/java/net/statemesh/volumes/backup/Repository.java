// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.BitSet;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.wire.Json;
import net.statemesh.volumes.source.Source;

/**
 * The backups in one folder. Each is a list of extents, written after all that it names; an extent is there once for all. One writer at a time. Nothing but
 * the folder and the passphrase is needed to restore one.
 */
public final class Repository implements AutoCloseable {
    /** That are not empty: the list is held in memory. */
    static final int MAX_EXTENTS = 1 << 20;

    private static final int FORMAT = 1;
    private static final String LABEL = "statemesh.json";
    private static final String LISTS = "backups/";
    private static final String EXTENTS = "extents/";
    private static final Pattern NAME = Pattern.compile("\\d{8}T\\d{6}Z-[a-z0-9-]+");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int EXTENT_BYTES = Geometry.STANDARD.extentBytes();
    private static final int MAX_LIST_BYTES = 128 * MAX_EXTENTS;
    private static final int SALT_BYTES = 16;
    private static final int UPLOADS = 4;

    private record Label(int format, String salt, String check) {}

    /** @param digest as the volume had it: while it is the same, the extent need not be read again */
    private record Part(long digest, String object) {}

    private record Listing(long sizeBytes, Map<Integer, Part> extents) {}

    private final Bucket bucket;
    private final BackupKey key;
    private final Set<String> damaged = ConcurrentHashMap.newKeySet();

    private Repository(Bucket bucket, BackupKey key) {
        this.bucket = bucket;
        this.key = key;
    }

    /** An empty folder will do only where it may begin. */
    public static Repository open(Bucket bucket, String passphrase, boolean mayBegin) throws IOException {
        try {
            Optional<byte[]> found = bucket.get(LABEL, EXTENT_BYTES);
            if (found.isPresent()) {
                return new Repository(bucket, unlock(Json.read(found.get(), Label.class), passphrase));
            }
            if (!mayBegin
                    || !bucket.list(LISTS).isEmpty()
                    || !bucket.list(EXTENTS).isEmpty()) {
                throw new IOException("the folder has no " + LABEL + ": name "
                        + (mayBegin ? "an empty one" : "the one that the backups went to"));
            }
            byte[] salt = BackupKey.random(SALT_BYTES);
            BackupKey key = new BackupKey(passphrase, salt);
            bucket.put(LABEL, Json.bytes(new Label(FORMAT, HexFormat.of().formatHex(salt), key.nameOf(salt))));
            return new Repository(bucket, key);
        } catch (IOException | RuntimeException e) {
            bucket.close();
            throw e;
        }
    }

    private static BackupKey unlock(Label label, String passphrase) throws IOException {
        if (label.format != FORMAT) {
            throw new IOException("the backups have format " + label.format + ", and this StateMesh reads " + FORMAT
                    + ": install a newer one");
        }
        byte[] salt = HexFormat.of().parseHex(label.salt);
        BackupKey key = new BackupKey(passphrase, salt);
        if (!key.nameOf(salt).equals(label.check)) {
            throw new IOException(
                    "the passphrase does not open these backups: give the STATEMESH_BACKUP_PASSPHRASE that they were made with");
        }
        return key;
    }

    /** {@code TIME-VOLUME}, oldest first. */
    public List<String> names() throws IOException {
        return bucket.list(LISTS).stream().filter(NAME.asMatchPredicate()).toList();
    }

    List<String> namesOf(String volume) throws IOException {
        return names().stream().filter(name -> volumeOf(name).equals(volume)).toList();
    }

    private static String volumeOf(String name) {
        return name.substring(name.indexOf('-') + 1);
    }

    static String nameOf(String volume, Instant time) {
        return TIME.format(time) + "-" + volume;
    }

    /** The newest whose name begins so; no guess is made between volumes. */
    public String find(String beginning) throws IOException {
        List<String> all = names();
        List<String> fitting =
                all.stream().filter(name -> name.startsWith(beginning)).toList();
        if (fitting.stream().map(Repository::volumeOf).distinct().count() != 1) {
            throw new IOException(
                    all.isEmpty()
                            ? "the folder has no backup yet"
                            : "choose one of the backups with --at: "
                                    + String.join(
                                            ", ",
                                            all.reversed().stream().limit(20).toList()));
        }
        return fitting.getLast();
    }

    /** How many bytes were sent. Whatever the bucket has lost of earlier backups, and the volume still has, is sent again. */
    long write(String name, Source source, IntToLongFunction digests) throws IOException {
        if (source.extents().cardinality() > MAX_EXTENTS) {
            throw new IOException(
                    "the volume holds more than " + (MAX_EXTENTS >> 10) + "Gi, which is the most that a backup takes");
        }
        List<String> earlier = namesOf(volumeOf(name));
        Map<Integer, Part> before = earlier.isEmpty()
                ? Map.of()
                : findListing(earlier.getLast()).map(Listing::extents).orElse(Map.of());
        Set<String> present = Collections.synchronizedSet(bucket.list(EXTENTS));
        AtomicLong sentBytes = new AtomicLong();
        Map<Integer, Part> parts = new TreeMap<>();
        try {
            source.extents().stream()
                    .boxed()
                    .gather(Gatherers.mapConcurrent(UPLOADS, extent -> {
                        Part old = before.get(extent);
                        long digest = digests.applyAsLong(extent);
                        boolean isThere = old != null && old.digest == digest && present.contains(old.object);
                        return Map.entry(
                                extent,
                                old != null && isThere
                                        ? old
                                        : new Part(digest, send(source, extent, present, sentBytes)));
                    }))
                    .forEach(part -> parts.put(part.getKey(), part.getValue()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        put(LISTS + name, Json.bytes(new Listing(source.sizeBytes(), parts)));
        return sentBytes.get();
    }

    private String send(Source source, int extent, Set<String> present, AtomicLong sentBytes) {
        try {
            byte[] clear = source.read(extent);
            String object = key.nameOf(clear);
            if (present.add(object)) {
                sentBytes.addAndGet(put(EXTENTS + object, clear));
            }
            return object;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            throw new UncheckedIOException(new InterruptedIOException());
        }
    }

    private int put(String name, byte[] clear) throws IOException {
        byte[] sealed = key.seal(name, clear);
        bucket.put(name, sealed);
        return sealed.length;
    }

    /** One backup; closing it runs {@code closed}. */
    public Source source(String name, Runnable closed) throws IOException {
        Listing listing = listing(name);
        BitSet extents = new BitSet();
        listing.extents.keySet().forEach(extents::set);
        return new Source() {
            @Override
            public long sizeBytes() {
                return listing.sizeBytes;
            }

            @Override
            public BitSet extents() {
                return extents;
            }

            @Override
            public byte[] read(int extent) throws IOException {
                String object = EXTENTS + Objects.requireNonNull(listing.extents.get(extent)).object;
                return get(object, EXTENT_BYTES).orElseThrow(() -> {
                    damaged.add(object);
                    return new IOException("the bucket has lost or changed " + object + " of the backup " + name);
                });
            }

            @Override
            public void close() {
                closed.run();
            }
        };
    }

    /** Reads all of the restored content, and fails unless that is the backup. */
    void compare(String name, Source restored) throws IOException, InterruptedException {
        Map<Integer, Part> parts = listing(name).extents;
        for (Map.Entry<Integer, Part> part : parts.entrySet()) {
            if (!restored.extents().get(part.getKey())
                    || !key.nameOf(restored.read(part.getKey())).equals(part.getValue().object)) {
                throw new IOException(
                        "the restored volume differs from the backup " + name + " in extent " + part.getKey());
            }
        }
    }

    /** Sends again what reading has shown to be damaged; whether there was any. The source is the one that the backup was made of. */
    boolean mend(String name, Source source) throws IOException, InterruptedException {
        boolean hasMended = false;
        for (Map.Entry<Integer, Part> part : listing(name).extents.entrySet()) {
            if (damaged.remove(EXTENTS + part.getValue().object)) {
                put(EXTENTS + part.getValue().object, source.read(part.getKey()));
                hasMended = true;
            }
        }
        return hasMended;
    }

    /** Deletes these backups, and extents that no other one names. A list that cannot be read saves everything. */
    void prune(List<String> unwanted) throws IOException {
        Set<String> unused = bucket.list(EXTENTS);
        for (String name : names()) {
            if (!unwanted.contains(name)) {
                listing(name).extents.values().forEach(part -> unused.remove(part.object));
            }
        }
        for (String name : unwanted) {
            bucket.delete(LISTS + name);
        }
        for (String object : unused) {
            bucket.delete(EXTENTS + object);
        }
    }

    private Listing listing(String name) throws IOException {
        return findListing(name)
                .orElseThrow(() -> new IOException("the bucket has lost or changed " + LISTS + name
                        + ": that backup cannot be used, delete the object"));
    }

    private Optional<Listing> findListing(String name) throws IOException {
        return get(LISTS + name, MAX_LIST_BYTES).map(json -> Json.read(json, Listing.class));
    }

    private Optional<byte[]> get(String name, int maxBytes) throws IOException {
        return bucket.get(name, maxBytes + EXTENT_BYTES).flatMap(stored -> key.open(name, stored, maxBytes));
    }

    @Override
    public void close() {
        bucket.close();
    }
}
