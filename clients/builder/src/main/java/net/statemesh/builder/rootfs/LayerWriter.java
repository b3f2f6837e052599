// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.rootfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import net.statemesh.images.Digest;
import net.statemesh.images.LayeredImage;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/**
 * Packs the difference between two snapshots as a layer (OCI image specification, Image Layer Filesystem Changeset).
 */
public final class LayerWriter {
    /** A third of the default level's time, for layers that are a few percent larger. */
    private static final int GZIP_LEVEL = 3;

    private static final int BUFFER_BYTES = 64 << 10;

    private final RootFolder root;
    private final TarArchiveOutputStream tar;
    private final Map<Long, String> namesByInode = new HashMap<>();

    private LayerWriter(RootFolder root, OutputStream out) {
        this.root = root;
        tar = new TarArchiveOutputStream(new BufferedOutputStream(out, BUFFER_BYTES), UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    }

    /** Writes what has changed since {@code before} to a new file. */
    public static LayeredImage.LayerFile write(Snapshot before, Path file) throws IOException {
        Snapshot after = Snapshot.of(before.root());
        MessageDigest packed = Digest.sha256();
        MessageDigest plain = Digest.sha256();
        GzipParameters gzip = new GzipParameters();
        gzip.setCompressionLevel(GZIP_LEVEL);
        gzip.setBufferSize(BUFFER_BYTES);
        try (OutputStream out = new DigestOutputStream(Files.newOutputStream(file), packed)) {
            LayerWriter writer = new LayerWriter(
                    after.root(), new DigestOutputStream(new GzipCompressorOutputStream(out, gzip), plain));
            for (Path path : after.changedSince(before)) {
                writer.add(path, Objects.requireNonNull(after.files().get(path)));
            }
            for (Path path : after.deletedSince(before)) {
                writer.addWhiteout(path);
            }
            writer.tar.close();
        }
        return new LayeredImage.LayerFile(file, Digest.finish(packed), Digest.finish(plain), Files.size(file));
    }

    private void add(Path path, FileState state) throws IOException {
        String name = name(path);
        String first = state.isFile() && state.links() > 1 ? namesByInode.putIfAbsent(state.inode(), name) : null;
        TarArchiveEntry entry;
        if (state.isDirectory()) {
            entry = entry(name + "/", TarConstants.LF_DIR);
        } else if (state.isLink()) {
            entry = entry(name, TarConstants.LF_SYMLINK);
            entry.setLinkName(Files.readSymbolicLink(path).toString());
        } else if (first != null) {
            entry = entry(name, TarConstants.LF_LINK);
            entry.setLinkName(first);
        } else {
            entry = entry(name, TarConstants.LF_NORMAL);
            entry.setSize(state.sizeBytes());
        }
        entry.setMode(state.permissions());
        entry.setUserId(Integer.toUnsignedLong(state.uid()));
        entry.setGroupId(Integer.toUnsignedLong(state.gid()));
        entry.setModTime(FileTime.from(state.modifiedMillis() / 1000, TimeUnit.SECONDS));
        tar.putArchiveEntry(entry);
        if (entry.getSize() > 0) {
            Files.copy(path, tar);
        }
        tar.closeArchiveEntry();
    }

    private void addWhiteout(Path path) throws IOException {
        tar.putArchiveEntry(
                entry(name(path.resolveSibling(Unpacker.WHITEOUT + path.getFileName())), TarConstants.LF_NORMAL));
        tar.closeArchiveEntry();
    }

    private String name(Path path) {
        return root.nameOf(path).substring(1);
    }

    private static TarArchiveEntry entry(String name, byte type) {
        TarArchiveEntry entry = new TarArchiveEntry(name, type);
        entry.setUserName("");
        entry.setModTime(0);
        return entry;
    }
}
