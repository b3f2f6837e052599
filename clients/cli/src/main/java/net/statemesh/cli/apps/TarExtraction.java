// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.machine.OperatingSystem;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Extracts an untrusted tar archive into one folder, with permissions and modification times. An entry or hard link
 * that leaves the folder fails the extraction. Devices, FIFOs and symbolic links that may point outside are skipped.
 */
final class TarExtraction {
    private static final int MAX_ENTRIES = 1_000_000;

    private final Path folder;
    private final Path real;
    private final Consumer<String> leftOut;
    private final Deque<Folder> folders = new ArrayDeque<>();
    private long files;

    /** A folder's mode and time, which are applied after its contents are written. */
    private record Folder(Path path, int mode, FileTime time) {}

    /** Throws at end-of-file, because the library accepts an archive that is truncated between two entries. */
    private static final class FailOnEof extends FilterInputStream {
        FailOnEof(InputStream archive) {
            super(archive);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int bytes = super.read(into, offset, length);
            if (bytes < 0) {
                throw new EOFException("the archive is cut short");
            }
            return bytes;
        }
    }

    /** Creates the folder. {@code leftOut} receives the links that are skipped. */
    TarExtraction(Path folder, Consumer<String> leftOut) throws IOException {
        this.folder = folder;
        this.leftOut = leftOut;
        Files.createDirectories(folder);
        this.real = folder.toRealPath();
    }

    /**
     * Extracts the archive and returns the number of files. It stops at the end-of-archive marker, and throws
     * {@link EOFException} if that is missing.
     */
    long extract(InputStream archive) throws IOException {
        TarArchiveInputStream tar =
                new TarArchiveInputStream(new FailOnEof(archive), TarConstants.DEFAULT_RCDSIZE, "UTF-8");
        int entries = 0;
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            if (++entries > MAX_ENTRIES) {
                throw refused(entry.getName(), "there are more than " + MAX_ENTRIES + " files");
            }
            Path target = real.resolve(entry.getName()).normalize();
            if (!target.startsWith(real) || entry.getName().startsWith("/")) {
                throw refused(entry.getName(), "it is outside '" + folder + "'");
            }
            if (!target.equals(real)) { // The destination folder keeps its own attributes.
                put(tar, entry, target);
            }
        }
        for (Folder made : folders) {
            // A later entry may have replaced the folder with a link.
            if (!made.path().equals(real) && Files.isDirectory(made.path(), LinkOption.NOFOLLOW_LINKS)) {
                setAttributes(made.path(), made.mode(), made.time());
            }
        }
        return files;
    }

    private void put(TarArchiveInputStream tar, TarArchiveEntry entry, Path path) throws IOException {
        if (entry.isDirectory()) {
            Path made = makeFolder(path, entry.getName());
            folders.addFirst(new Folder(made, entry.getMode(), entry.getLastModifiedTime()));
            return;
        }
        if (entry.isCharacterDevice() || entry.isBlockDevice() || entry.isFIFO()) {
            return;
        }
        Path target = makeFolder(path.getParent() == null ? real : path.getParent(), entry.getName())
                .resolve(path.getFileName());
        Path first = entry.isLink() ? sameFile(entry) : null;
        if (entry.isSymbolicLink()) {
            putLink(entry.getName(), target, Path.of(entry.getLinkName()));
            return;
        }
        if (first != null && Files.isSymbolicLink(first)) { // A relative link means something else in another folder.
            putLink(entry.getName(), target, Files.readSymbolicLink(first));
            return;
        }
        Files.deleteIfExists(target); // Never write through an existing link.
        if (first != null) {
            Files.copy(first, target, LinkOption.NOFOLLOW_LINKS);
        } else {
            copyWhole(tar, target);
        }
        setAttributes(target, entry.getMode(), entry.getLastModifiedTime());
        files++;
    }

    private static void copyWhole(InputStream content, Path target) throws IOException {
        try {
            Files.copy(content, target);
        } catch (IOException e) {
            Files.deleteIfExists(target); // A partial file would look complete.
            throw e;
        }
    }

    /**
     * Creates a symbolic link at {@code target}, whose parent is a real path, or skips it. The link may have {@code ..}
     * only at its start, because any name before that may be a link, or become one through a later entry.
     */
    private void putLink(String name, Path target, Path link) throws IOException {
        boolean inside = link.getRoot() == null
                && target.resolveSibling(link).normalize().startsWith(real);
        boolean descended = false;
        for (Path part : link) {
            if (part.toString().equals("..")) {
                inside = inside && !descended;
            } else if (!part.toString().equals(".")) {
                descended = true;
            }
        }
        if (!inside) {
            leftOut.accept(name + " -> " + link);
            return;
        }
        Files.deleteIfExists(target);
        Files.createSymbolicLink(target, link);
    }

    /** Resolves the target of a hard link, which must exist inside the folder. */
    private Path sameFile(TarArchiveEntry entry) throws IOException {
        Path first = real.resolve(entry.getLinkName()).normalize();
        if (!first.startsWith(real)
                || !Files.exists(first)
                || !first.toRealPath().startsWith(real)) {
            throw refused(
                    entry.getName(), "it is a hard link to '" + entry.getLinkName() + "', which is not in the folder");
        }
        return first;
    }

    /** Creates a folder inside the destination folder, and returns its real path. */
    private Path makeFolder(Path path, String name) throws IOException {
        Path there = path;
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        if (!there.toRealPath().startsWith(real)) {
            throw refused(name, "a link in its path points outside the folder");
        }
        Files.createDirectories(path);
        return path.toRealPath();
    }

    /** Sets the mode and time. It drops the setuid, setgid and sticky bits, because the user may be root. */
    private static void setAttributes(Path path, int mode, FileTime time) throws IOException {
        List<PosixFilePermission> all = List.of(PosixFilePermission.values());
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (int bit = 0; bit < all.size(); bit++) {
            if ((mode >> (all.size() - 1 - bit) & 1) != 0) {
                permissions.add(all.get(bit));
            }
        }
        if (OperatingSystem.hasModes(path)) {
            Files.setPosixFilePermissions(path, permissions);
        }
        Files.setLastModifiedTime(path, time);
    }

    private static StateMeshException refused(String name, String why) {
        return new StateMeshException(
                CliErrors.LOCAL_FILE,
                "'" + name + "' from the container is not unpacked: " + why + ".",
                "copy what you need one by one");
    }
}
