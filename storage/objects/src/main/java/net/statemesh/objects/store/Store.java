// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.LockFile;
import net.statemesh.machine.Parts;

/** One data folder, which this process uses alone. */
public final class Store implements AutoCloseable {
    /**
     * The database keeps this many free pages unless a write lacks space. It returns others in steps of the same size.
     */
    private static final int SPARE_PAGES = 1024;

    private final Parts parts;
    private final Database database;
    private final DataFiles files;
    private final Space space;
    private final Buckets buckets;
    private final Versions versions;
    private final Uploads uploads;
    private final Listings listings;
    private final Expiry expiry;

    private Store(Parts parts, Path folder, InstantSource clock, Duration maxSpaceWait) throws IOException {
        this.parts = parts;
        AtomicFile.makeFolder(folder);
        parts.keep(LockFile.take(
                folder.resolve("lock"), () -> new IOException("Another server is using the folder " + folder + ".")));
        Path file = folder.resolve("objects.db");
        if (!Files.exists(file)) {
            // It holds secret keys. SQLite gives its log the same mode.
            AtomicFile.replace(file, new byte[0], AtomicFile.OWNER_ONLY);
        }
        database = parts.keep(new Database(file, Files.exists(folder.resolve("data")), parts));
        files = new DataFiles(folder.resolve("data"), database);
        AtomicFile.sync(folder);
        space = new Space(Files.getFileStore(folder), maxSpaceWait);
        Segments segments = new Segments(database, files);
        VersionRows rows = new VersionRows(segments, clock);
        buckets = new Buckets(database, clock);
        versions = new Versions(database, files, space, segments, rows);
        uploads = new Uploads(database, segments, rows, clock);
        listings = new Listings(database);
        expiry = new Expiry(database, buckets, rows, uploads, clock);
    }

    /** A write that lacks space waits for at most {@code maxSpaceWait}. */
    public static Store open(Path folder, InstantSource clock, Duration maxSpaceWait) throws IOException {
        Parts parts = new Parts();
        try {
            return new Store(parts, folder.toAbsolutePath(), clock, maxSpaceWait);
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    public Buckets buckets() {
        return buckets;
    }

    public Versions versions() {
        return versions;
    }

    public Uploads uploads() {
        return uploads;
    }

    public Listings listings() {
        return listings;
    }

    public Space space() {
        return space;
    }

    /** Completes with the error after which the store refuses all work. */
    public CompletableFuture<Throwable> failure() {
        return database.failure();
    }

    /** Frees the space of deleted objects and buckets. The owner calls this about once per second. */
    public void reclaim() throws IOException {
        do {
            files.collect();
        } while (shrinkDatabase() || expiry.eraseSome());
    }

    private boolean shrinkDatabase() throws IOException {
        long freePages = database.read(sql -> sql.number("PRAGMA freelist_count"));
        if (freePages == 0 || (freePages <= SPARE_PAGES && space.wantedBytes() == 0)) {
            return false;
        }
        database.shrink(SPARE_PAGES);
        return true;
    }

    /** Applies the rules that depend on time. */
    public void expire() {
        expiry.applyRules();
    }

    /** Finds the data files that no row names. {@link #reclaim} removes them. */
    public void sweep() throws IOException {
        files.sweep();
    }

    @Override
    public void close() {
        parts.close();
    }
}
