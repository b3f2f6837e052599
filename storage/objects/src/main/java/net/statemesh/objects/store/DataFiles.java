// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.machine.AtomicFile;

/**
 * The immutable files {@code data/XX/NUMBER}. A file is pinned while a request writes or reads it, and is removed only
 * when it is neither pinned nor named in the database.
 */
final class DataFiles {
    private static final int FOLDERS = 256;
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}");

    private final Path root;
    private final Database database;
    private final SecureRandom random = new SecureRandom();
    private final Map<Long, Integer> pins = new ConcurrentHashMap<>();
    private final Set<Long> candidates = ConcurrentHashMap.newKeySet();
    private final Set<Path> durableFolders = ConcurrentHashMap.newKeySet();
    private final ReadWriteLock lookups = new ReentrantReadWriteLock();

    DataFiles(Path root, Database database) throws IOException {
        this.root = root;
        this.database = database;
        Files.createDirectories(root);
    }

    /** Returns the pinned number of a new file, whose folder exists. */
    long allocate() throws IOException {
        long file = random.nextLong(1, Long.MAX_VALUE);
        if (!durableFolders.contains(folderOf(file))) {
            Files.createDirectories(folderOf(file));
            AtomicFile.sync(root);
            durableFolders.add(folderOf(file));
        }
        pin(file);
        return file;
    }

    Path folderOf(long file) {
        return root.resolve(HexFormat.of().toHexDigits((byte) file));
    }

    Path pathOf(long file) {
        return folderOf(file).resolve(HexFormat.of().toHexDigits(file));
    }

    /** Runs a {@link Database#query} that pins the files it finds. No file is removed between the query's snapshot and the pins. */
    <T> T lookUp(Database.Work<T> query) {
        lookups.readLock().lock();
        try {
            return database.query(query);
        } finally {
            lookups.readLock().unlock();
        }
    }

    void pin(long file) {
        pins.merge(file, 1, Integer::sum);
    }

    void unpin(long file) {
        pins.computeIfPresent(file, (ignored, count) -> count == 1 ? null : count - 1);
    }

    /** Notes that the database may no longer name the file. */
    void discard(long file) {
        candidates.add(file);
    }

    /** Removes the discarded files that are neither pinned nor named. */
    synchronized void collect() throws IOException {
        // The order matters. A file that is not pinned by its writer and not named can never be named again.
        List<Long> unnamed = new ArrayList<>();
        for (long file : List.copyOf(candidates)) {
            if (!pins.containsKey(file) && candidates.remove(file) && !isNamed(file)) {
                unnamed.add(file);
            }
        }
        if (unnamed.isEmpty()) {
            return;
        }
        Map<Boolean, List<Long>> byPin;
        lookups.writeLock().lock();
        try {
            byPin = unnamed.stream().collect(Collectors.partitioningBy(pins::containsKey));
        } finally {
            lookups.writeLock().unlock();
        }
        candidates.addAll(byPin.getOrDefault(true, List.of()));
        for (long file : byPin.getOrDefault(false, List.of())) {
            Files.deleteIfExists(pathOf(file));
        }
    }

    /** Finds the files that a crash left behind. */
    void sweep() throws IOException {
        for (int folder = 0; folder < FOLDERS; folder++) {
            if (!Files.isDirectory(folderOf(folder))) {
                continue;
            }
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(folderOf(folder))) {
                for (Path entry : entries) {
                    String name = entry.getFileName().toString();
                    if (NAME.matcher(name).matches() && !isNamed(HexFormat.fromHexDigitsToLong(name))) {
                        discard(HexFormat.fromHexDigitsToLong(name));
                    }
                }
            }
        }
    }

    private boolean isNamed(long file) {
        return database.read(sql -> sql.number("SELECT 1 FROM segments WHERE file = ? AND file != 0", file)) != 0;
    }
}
