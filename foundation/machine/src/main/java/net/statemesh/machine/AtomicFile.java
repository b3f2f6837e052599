// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Replaces files as a whole: a reader, also after a power cut, sees the old or the new content and nothing between. The new file belongs
 * to whom {@link FileOwner#follow} says.
 */
public final class AtomicFile {
    public static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    public static final Set<PosixFilePermission> READABLE_BY_ALL = PosixFilePermissions.fromString("rw-r--r--");
    public static final Set<PosixFilePermission> PROGRAM = PosixFilePermissions.fromString("rwx------");

    private static final FileAttribute<?>[] PRIVATE = {PosixFilePermissions.asFileAttribute(OWNER_ONLY)};
    private static final FileAttribute<?>[] BY_UMASK = {};

    private AtomicFile() {}

    /** Writes what the new file holds, and may close it. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream file) throws IOException;
    }

    /** Makes the file's folder, too, when it is missing. */
    public static void write(Path file, byte[] content, Set<PosixFilePermission> permissions) throws IOException {
        makeFolder(folder(file));
        replace(file, content, permissions);
    }

    /** Fails when the file's folder is missing: somebody may have removed it on purpose. */
    public static void replace(Path file, byte[] content, Set<PosixFilePermission> permissions) throws IOException {
        replace(file, out -> out.write(content), OperatingSystem.hasModes(file) ? permissions : null);
    }

    /** The same for a file that people name: the umask says who may read it. */
    public static void replace(Path file, Content content) throws IOException {
        replace(file, content, null);
    }

    private static void replace(Path file, Content content, @Nullable Set<PosixFilePermission> permissions)
            throws IOException {
        Path folder = folder(file);
        // a name that is no longer than others, and that nobody looks for
        Path draft = folder.resolve("." + UUID.randomUUID() + ".tmp");
        try {
            // 0600 from the start: no moment at which others could open a key
            try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(Files.newByteChannel(
                    draft,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    permissions == null ? BY_UMASK : PRIVATE)))) {
                FileOwner.follow(draft, folder);
                if (permissions != null) {
                    // not through a link that somebody who may write here puts in its place
                    Files.getFileAttributeView(draft, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                            .setPermissions(permissions);
                }
                content.writeTo(out);
            }
            sync(draft);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            sync(folder);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Removes what writers that were killed have left in a folder; for whoever has the folder alone. */
    public static void removeDrafts(Path folder) throws IOException {
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(folder, ".*-*-*-*-*.tmp")) {
            for (Path draft : drafts) {
                Files.deleteIfExists(draft);
            }
        }
    }

    private static Path folder(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            throw new IllegalArgumentException("not a file: " + file);
        }
        return folder;
    }

    /** With those above it, so that they outlast a power cut. */
    public static void makeFolder(Path folder) throws IOException {
        Path above = folder.getParent();
        if (above != null && !Files.isDirectory(folder)) {
            makeFolder(above);
            Files.createDirectories(folder);
            sync(above);
        }
    }

    /** Of a folder, too: names in one that is not written are lost in a power cut. */
    public static void sync(Path path) throws IOException {
        boolean isUnix = OperatingSystem.hasModes(path);
        if (!isUnix && Files.isDirectory(path)) {
            return; // Windows cannot open a folder, and flushes a file only if it is open for writing.
        }
        try (FileChannel channel =
                FileChannel.open(path, isUnix ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }
}
