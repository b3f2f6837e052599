// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.images.ImageErrors;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * The files that are sent to a builder on another machine. The constructor checks their number and total size, but not
 * their paths. Contents are read only by {@link #writeTo}.
 *
 * @param settings with paths as that builder will see them
 * @param isSelection whether the ignore files have been applied; otherwise the builder applies them
 */
public record SourceArchive(BuildSettings settings, List<Entry> entries, boolean isSelection) {
    public static final int MAX_ENTRIES = 100_000;
    public static final long MAX_BYTES = 2L << 30;

    /** The folder of the archive that holds the sources. */
    public static final String FOLDER = "files";

    /** The name, next to {@link #FOLDER}, of a Dockerfile that is outside of the source folder. */
    public static final String OUTSIDE_DOCKERFILE = "Dockerfile";

    /** Paths are relative to the archive and use slashes. */
    public sealed interface Entry {
        String path();
    }

    public record Directory(String path, int mode) implements Entry {
        public Directory(String path) {
            this(path, 0755);
        }
    }

    /** Another name of the earlier {@link File} whose path is {@code target}. */
    public record HardLink(String path, String target) implements Entry {}

    public record Link(String path, String target) implements Entry {}

    public record File(String path, int mode, long sizeBytes, Content content) implements Entry {}

    @FunctionalInterface
    public interface Content {
        InputStream open() throws IOException;
    }

    public SourceArchive {
        entries = List.copyOf(entries);
        if (entries.size() > MAX_ENTRIES || sizeBytes(entries) > MAX_BYTES) {
            throw new StateMeshException(
                    ImageErrors.TOO_LARGE,
                    "The sources are too large for a build in the zone, which accepts " + MAX_ENTRIES + " files and "
                            + (MAX_BYTES >> 30) + " GiB.",
                    List.of(entries.size() + " files, " + (sizeBytes(entries) >> 20) + " MiB"),
                    List.of("list what the build does not need in .dockerignore"));
        }
    }

    public long sizeBytes() {
        return sizeBytes(entries);
    }

    private static long sizeBytes(List<Entry> entries) {
        return entries.stream()
                .mapToLong(entry -> entry instanceof File file ? file.sizeBytes() : 0)
                .sum();
    }

    /** Writes a tar archive without times. It closes the stream only if it succeeds. */
    public void writeTo(OutputStream out) throws IOException {
        TarArchiveOutputStream tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setAddPaxHeadersForNonAsciiNames(true);
        for (Entry entry : entries) {
            tar.putArchiveEntry(header(entry));
            if (entry instanceof File file) {
                try (InputStream content = file.content().open()) {
                    content.transferTo(tar);
                }
            }
            tar.closeArchiveEntry();
        }
        tar.close();
    }

    private static TarArchiveEntry header(Entry entry) {
        TarArchiveEntry header;
        switch (entry) {
            case Directory directory -> {
                header = new TarArchiveEntry(directory.path() + "/");
                header.setMode(directory.mode());
            }
            case HardLink link -> {
                header = new TarArchiveEntry(link.path(), TarConstants.LF_LINK);
                header.setLinkName(link.target());
            }
            case Link link -> {
                header = new TarArchiveEntry(link.path(), TarConstants.LF_SYMLINK);
                header.setLinkName(link.target());
            }
            case File file -> {
                header = new TarArchiveEntry(file.path());
                header.setMode(file.mode());
                header.setSize(file.sizeBytes());
            }
        }
        header.setModTime(0);
        return header;
    }
}
