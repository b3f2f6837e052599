// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.zip.GZIPOutputStream;
import net.statemesh.api.error.StateMeshException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Writes a layer as a gzip-compressed POSIX tar archive. The output is reproducible: entries are sorted, owned by 0:0,
 * and have no wall-clock times.
 */
final class LayerPacking {
    private static final int BUFFER_BYTES = 64 << 10;

    private LayerPacking() {}

    static Layer pack(LayerContents contents, Path spool) {
        try (OutputStream file = Files.newOutputStream(spool)) {
            return new Layer(spool, pack(contents, file, bytes -> {}));
        } catch (IOException e) {
            throw failed("written to " + spool, e);
        }
    }

    static StateMeshException failed(String what, IOException cause) {
        return new StateMeshException(
                ImageErrors.FOLDER,
                "Cannot pack the image: " + cause.getMessage() + ".",
                List.of(what),
                List.of("check that the files do not change meanwhile and that the disk has free space"),
                cause);
    }

    /** Closes {@code target}, and reports each increment of packed bytes to {@code progress}. */
    static LayerDescriptor pack(LayerContents contents, OutputStream target, LongConsumer progress) throws IOException {
        MeasuredStream compressed = new MeasuredStream(new BufferedOutputStream(target, BUFFER_BYTES));
        OutputStream gzip = new Gzip(compressed, contents.compressionLevel());
        Digest diffId = archive(contents, gzip, progress);
        return new LayerDescriptor(compressed.digest(), diffId, compressed.sizeBytes());
    }

    /** Returns the uncompressed archive's digest, which identifies an uploaded layer without compressing it again. */
    static Digest diffId(LayerContents contents) throws IOException {
        return archive(contents, OutputStream.nullOutputStream(), bytes -> {});
    }

    private static Digest archive(LayerContents contents, OutputStream target, LongConsumer progress)
            throws IOException {
        MeasuredStream archive = new MeasuredStream(target, progress);
        try (TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new BufferedOutputStream(archive, BUFFER_BYTES), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            tar.setAddPaxHeadersForNonAsciiNames(true);
            for (Map.Entry<String, LayerEntry> entry : contents.entries().entrySet()) {
                write(tar, entry.getKey(), entry.getValue());
            }
        }
        return archive.digest();
    }

    private static void write(TarArchiveOutputStream tar, String path, LayerEntry entry) throws IOException {
        switch (entry) {
            case LayerEntry.Directory directory -> {
                tar.putArchiveEntry(header(path + "/", TarConstants.LF_DIR, 0, directory.mode()));
                tar.closeArchiveEntry();
            }
            case LayerEntry.SymbolicLink link -> {
                TarArchiveEntry header = header(path, TarConstants.LF_SYMLINK, 0, link.mode());
                header.setLinkName(link.target());
                tar.putArchiveEntry(header);
                tar.closeArchiveEntry();
            }
            case LayerEntry.InlineFile file -> {
                tar.putArchiveEntry(header(path, TarConstants.LF_NORMAL, file.content().length, file.mode()));
                tar.write(file.content());
                tar.closeArchiveEntry();
            }
            case LayerEntry.CopiedFile file ->
                copy(tar, header(path, TarConstants.LF_NORMAL, file.sizeBytes(), file.mode()), file.source());
            case LayerEntry.Page page -> {
                TarArchiveEntry header = header(path, TarConstants.LF_NORMAL, page.sizeBytes(), page.mode());
                header.setModTime(TimeUnit.SECONDS.toMillis(ContentDate.of(page.source())));
                copy(tar, header, page.source());
            }
        }
    }

    /** Fails if the file's size has changed since it was added. */
    private static void copy(TarArchiveOutputStream tar, TarArchiveEntry header, Path source) throws IOException {
        tar.putArchiveEntry(header);
        try (InputStream in = Files.newInputStream(source)) {
            in.transferTo(tar);
        }
        tar.closeArchiveEntry();
    }

    /** Returns a reproducible header for a world-readable file. */
    static TarArchiveEntry file(String path, long sizeBytes) {
        return header(path, TarConstants.LF_NORMAL, sizeBytes, 0644);
    }

    private static TarArchiveEntry header(String path, byte type, long sizeBytes, int mode) {
        TarArchiveEntry header = new TarArchiveEntry(path, type);
        header.setSize(sizeBytes);
        header.setMode(mode);
        header.setIds(0, 0);
        header.setNames("", "");
        header.setModTime(0);
        return header;
    }

    /** Only a subclass can choose the compression level. */
    private static final class Gzip extends GZIPOutputStream {
        Gzip(OutputStream target, int level) throws IOException {
            super(target, BUFFER_BYTES);
            def.setLevel(level);
        }
    }
}
