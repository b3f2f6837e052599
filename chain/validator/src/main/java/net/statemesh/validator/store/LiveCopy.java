// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.machine.Parts;

/**
 * Copies a store that another process may be writing. RocksDB only appends to its files, and records in its manifest which of them it
 * needs. Files that are opened and measured while the manifest stays the same therefore hold what a crash would have left.
 */
public final class LiveCopy {
    private static final int MAX_ATTEMPTS = 50;
    private static final Pattern NEEDED = Pattern.compile("CURRENT|MANIFEST-\\d+|\\d+\\.(sst|log)");

    private record OpenFile(String name, FileChannel channel, long sizeBytes) {}

    private LiveCopy() {}

    /** Writes the copy into a folder that is empty or does not exist. */
    public static void write(Path store, Path target) throws IOException {
        Files.createDirectories(target);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try (Parts channels = new Parts()) {
                List<OpenFile> files = open(store, channels);
                for (OpenFile file : files) {
                    copy(file, target.resolve(file.name()));
                }
                if (!files.isEmpty()) {
                    return;
                }
            }
        }
        throw new IOException("the chain's store " + store + " is incomplete, or changed during each of " + MAX_ATTEMPTS
                + " attempts to copy it");
    }

    /** Returns no files if a flush or a compaction has interfered. */
    private static List<OpenFile> open(Path store, Parts channels) throws IOException {
        try {
            String before = manifestPosition(store);
            List<OpenFile> files = new ArrayList<>();
            for (String name : names(store)) {
                FileChannel channel = channels.keep(FileChannel.open(store.resolve(name)));
                files.add(new OpenFile(name, channel, channel.size()));
            }
            return before.equals(manifestPosition(store)) ? files : List.of();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    private static List<String> names(Path store) throws IOException {
        try (Stream<Path> files = Files.list(store)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(NEEDED.asMatchPredicate())
                    .toList();
        }
    }

    private static String manifestPosition(Path store) throws IOException {
        String manifest = Files.readString(store.resolve("CURRENT")).strip();
        return manifest + ":" + Files.size(store.resolve(manifest));
    }

    private static void copy(OpenFile file, Path target) throws IOException {
        try (FileChannel out = FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (out.position() < file.sizeBytes()) {
                if (file.channel().transferTo(out.position(), file.sizeBytes() - out.position(), out) == 0) {
                    throw new IOException(file.name() + " was truncated while it was copied");
                }
            }
        }
    }
}
