// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.rootfs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import net.statemesh.images.LayeredImage;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;

/** Unpacks a tar archive into a root folder. No entry can reach outside of that folder. */
public final class Unpacker {
    static final String WHITEOUT = ".wh.";
    private static final String OPAQUE = ".wh..wh..opq";
    private static final int BUFFER_BYTES = 64 << 10;

    private final RootFolder root;
    private final String folder;
    private final boolean isLayer;
    private final Set<Path> unpacked = new HashSet<>();

    private Unpacker(RootFolder root, String folder, boolean isLayer) {
        this.root = root;
        this.folder = folder;
        this.isLayer = isLayer;
    }

    /** Applies the layers of an image, with their deletions (OCI image specification, Whiteouts). */
    public static void image(LayeredImage image, RootFolder root) throws IOException {
        for (LayeredImage.LayerFile layer : image.layers()) {
            try (InputStream tar = new GZIPInputStream(Files.newInputStream(layer.file()), BUFFER_BYTES)) {
                new Unpacker(root, "", true).unpack(tar);
            }
        }
    }

    /**
     * Unpacks a plain, gzip or bzip2 tar archive below {@code folder}. Throws for xz and zstd, and returns false for
     * any other file.
     */
    public static boolean archive(Path file, RootFolder root, String folder) throws IOException {
        return archive(file, new Copier(root, null, null), folder);
    }

    /**
     * As {@link #archive(Path, RootFolder, String)}. The copier creates {@code folder}, and the entries keep their own
     * owners.
     */
    public static boolean archive(Path file, Copier copier, String folder) throws IOException {
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(file));
                InputStream content = new BufferedInputStream(decompressed(raw), BUFFER_BYTES)) {
            byte[] header = peek(content, TarConstants.DEFAULT_RCDSIZE);
            boolean isTar = TarArchiveInputStream.matches(header, header.length);
            if (isTar) {
                Path target = copier.target().resolve(folder);
                copier.makeFolder(target);
                new Unpacker(copier.target(), copier.target().nameOf(target), false).unpack(content);
            }
            return isTar;
        }
    }

    private static InputStream decompressed(InputStream raw) throws IOException {
        String magic = HexFormat.of().formatHex(peek(raw, 6));
        if (magic.equals("fd377a585a00") || magic.startsWith("28b52ffd")) {
            throw new IOException(
                    "a build in the zone cannot unpack xz or zstd: use gzip, or COPY the file and RUN tar");
        }
        if (magic.startsWith("1f8b")) {
            return new GZIPInputStream(raw, BUFFER_BYTES);
        }
        return magic.startsWith("425a68") ? new BZip2CompressorInputStream(raw, true) : raw;
    }

    private static byte[] peek(InputStream in, int length) throws IOException {
        in.mark(length);
        byte[] start = in.readNBytes(length);
        in.reset();
        return start;
    }

    private void unpack(InputStream content) throws IOException {
        TarArchiveInputStream tar =
                new TarArchiveInputStream(new BufferedInputStream(content, BUFFER_BYTES), UTF_8.name());
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            Path file = root.locate(folder + "/" + entry.getName());
            if (file.equals(root.path()) || root.isReserved(file)) {
                continue;
            }
            Path parent = Objects.requireNonNull(file.getParent());
            String name = String.valueOf(file.getFileName());
            if (!unpacked.contains(parent)) {
                Files.createDirectories(parent);
            }
            if (isLayer && name.equals(OPAQUE)) {
                deleteOlder(parent);
            } else if (isLayer && name.startsWith(WHITEOUT)) {
                deleteHidden(root.locate(root.nameOf(parent) + "/" + name.substring(WHITEOUT.length())));
            } else if (!entry.isCharacterDevice() && !entry.isBlockDevice() && !entry.isFIFO()) {
                write(entry, tar, file);
            }
            for (Path each = file; !each.equals(root.path()) && unpacked.add(each); ) {
                each = Objects.requireNonNull(each.getParent());
            }
        }
    }

    private void deleteHidden(Path file) throws IOException {
        if (!root.isReserved(file)) {
            root.delete(file);
        }
    }

    private void deleteOlder(Path directory) throws IOException {
        for (Path child : root.children(directory)) {
            if (!unpacked.contains(child)) {
                root.delete(child);
            } else if (Files.isDirectory(child, NOFOLLOW_LINKS)) {
                deleteOlder(child);
            }
        }
    }

    private void write(TarArchiveEntry entry, InputStream content, Path file) throws IOException {
        if (!entry.isDirectory() || !Files.isDirectory(file, NOFOLLOW_LINKS)) {
            root.delete(file);
            if (entry.isLink()) {
                Files.createLink(file, root.locate(folder + "/" + entry.getLinkName()));
                return;
            }
            if (entry.isDirectory()) {
                Files.createDirectory(file);
            } else if (entry.isSymbolicLink()) {
                Files.createSymbolicLink(file, Path.of(entry.getLinkName()));
            } else {
                Files.copy(content, file);
                Files.setLastModifiedTime(file, entry.getLastModifiedTime());
            }
        }
        FileState.set(file, (int) entry.getLongUserId(), (int) entry.getLongGroupId(), entry.getMode());
    }
}
