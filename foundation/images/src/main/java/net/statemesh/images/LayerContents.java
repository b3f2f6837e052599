// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.Deflater;
import net.statemesh.api.error.StateMeshException;

/**
 * Collects the entries of one layer in sorted order, validates their paths, and limits their number and size. Link
 * targets are not checked, and local files are read only during packing. It is not thread-safe.
 */
final class LayerContents {
    static final int MAX_ENTRIES = 200_000;
    static final long MAX_BYTES = 10L << 30;

    private static final int DIRECTORY_MODE = 0755;
    private static final int MODE_MASK = 07777;
    /** Replaces undecodable bytes in a name, so the file would get a different name. */
    private static final char UNREADABLE = '\uFFFD';

    private final SortedMap<String, LayerEntry> entries = new TreeMap<>();
    private final int compressionLevel;
    private long sizeBytes;

    LayerContents() {
        this(Deflater.DEFAULT_COMPRESSION);
    }

    /** The compression level is one of {@link Deflater}'s. */
    LayerContents(int compressionLevel) {
        this.compressionLevel = compressionLevel;
    }

    void file(String path, byte[] content, int mode) {
        add(normalise(path), new LayerEntry.InlineFile(content.clone(), mode & MODE_MASK), content.length);
    }

    void file(String path, Path source, int mode) {
        try {
            if (!Files.isRegularFile(source)) {
                throw new StateMeshException(ImageErrors.FOLDER, "'" + source + "' is not a regular file.");
            }
            long size = Files.size(source);
            add(normalise(path), new LayerEntry.CopiedFile(source, size, mode & MODE_MASK), size);
        } catch (IOException e) {
            throw new StateMeshException(
                    ImageErrors.FOLDER, "Cannot read '" + source + "'.", List.of(String.valueOf(e)), List.of(), e);
        }
    }

    /** Adds a file whose modification time is derived from its content. */
    void page(String path, SiteFolder.Page page) {
        add(normalise(path), new LayerEntry.Page(page.file(), page.sizeBytes()), page.sizeBytes());
    }

    void directory(String path, int mode) {
        add(normalise(path), new LayerEntry.Directory(mode & MODE_MASK), 0);
    }

    void link(String path, String target) {
        add(normalise(path), new LayerEntry.SymbolicLink(target), 0);
    }

    long sizeBytes() {
        return sizeBytes;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    int compressionLevel() {
        return compressionLevel;
    }

    /** Returns the entries by path without a leading slash, parents first. */
    SortedMap<String, LayerEntry> entries() {
        return Collections.unmodifiableSortedMap(entries);
    }

    private void add(String path, LayerEntry entry, long addedBytes) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            LayerEntry parent = entries.computeIfAbsent(
                    path.substring(0, slash), missing -> new LayerEntry.Directory(DIRECTORY_MODE));
            if (!(parent instanceof LayerEntry.Directory)) {
                throw invalidPath(path, "'" + path.substring(0, slash) + "' is a file already");
            }
        }
        LayerEntry before = entries.put(path, entry);
        if (before != null && !(before instanceof LayerEntry.Directory && entry instanceof LayerEntry.Directory)) {
            throw invalidPath(path, "it is there already");
        }
        sizeBytes += addedBytes;
        if (entries.size() > MAX_ENTRIES || sizeBytes > MAX_BYTES) {
            throw new StateMeshException(
                    ImageErrors.TOO_LARGE,
                    "An image layer may have " + MAX_ENTRIES + " entries and " + (MAX_BYTES >> 20) + " MiB: '" + path
                            + "' is beyond that.",
                    "leave out what the application does not need");
        }
    }

    private static String normalise(String path) {
        String relative = path.startsWith("/") ? path.substring(1) : path;
        if (relative.isEmpty() || relative.indexOf('\0') >= 0 || relative.indexOf('\\') >= 0) {
            throw invalidPath(path, "it is empty or has a NUL or backslash");
        }
        if (relative.indexOf(UNREADABLE) >= 0) {
            throw invalidPath(path, "it has letters that are not UTF-8, or that the locale (LC_ALL) does not have");
        }
        for (String component : relative.split("/", -1)) {
            if (component.isEmpty() || component.equals(".") || component.equals("..")) {
                throw invalidPath(path, "components must not be empty, '.' or '..'");
            }
        }
        return relative;
    }

    private static StateMeshException invalidPath(String path, String why) {
        return new StateMeshException(ImageErrors.INVALID, "'" + path + "' cannot be a path in an image: " + why + ".");
    }
}
