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
 * Puts an archive's files, folders and links below one folder, with their permissions and dates. What comes out of a container is not
 * trusted: nothing is written through a link, and neither links that lead out of the folder nor devices are made.
 */
final class TarExtraction {
    private static final int MAX_ENTRIES = 1_000_000;

    private final Path folder;
    private final Path real;
    private final Consumer<String> leftOut;
    private final Deque<Folder> folders = new ArrayDeque<>();
    private long files;

    /** What a folder gets when everything is in it. */
    private record Folder(Path path, int mode, FileTime time) {}

    /** The library takes an archive that is cut between two files for a whole one. */
    private static final class Unending extends FilterInputStream {
        Unending(InputStream archive) {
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

    /** {@code leftOut} is told about links that were not made. */
    TarExtraction(Path folder, Consumer<String> leftOut) throws IOException {
        this.folder = folder;
        this.leftOut = leftOut;
        Files.createDirectories(folder);
        this.real = folder.toRealPath();
    }

    /** How many files there were. Reads nothing behind the mark of the archive's end; {@link EOFException} where that is missing. */
    long extract(InputStream archive) throws IOException {
        TarArchiveInputStream tar =
                new TarArchiveInputStream(new Unending(archive), TarConstants.DEFAULT_RCDSIZE, "UTF-8");
        int entries = 0;
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            if (++entries > MAX_ENTRIES) {
                throw refused(entry.getName(), "there are more than " + MAX_ENTRIES + " files");
            }
            Path target = real.resolve(entry.getName()).normalize();
            if (!target.startsWith(real) || entry.getName().startsWith("/")) {
                throw refused(entry.getName(), "it leads out of '" + folder + "'");
            }
            if (!target.equals(real)) { // the folder itself stays as it is
                put(tar, entry, target);
            }
        }
        for (Folder made : folders) {
            describe(made.path(), made.mode(), made.time());
        }
        return files;
    }

    private void put(TarArchiveInputStream tar, TarArchiveEntry entry, Path target) throws IOException {
        if (entry.isDirectory()) {
            makeFolder(target, entry.getName());
            folders.addFirst(new Folder(target, entry.getMode(), entry.getLastModifiedTime()));
            return;
        }
        boolean device = entry.isCharacterDevice() || entry.isBlockDevice() || entry.isFIFO();
        if (device || (entry.isSymbolicLink() && !leadsInside(entry, target))) {
            return;
        }
        makeFolder(target.getParent() == null ? real : target.getParent(), entry.getName());
        Files.deleteIfExists(target); // never through a link that is there already
        if (entry.isSymbolicLink()) {
            Files.createSymbolicLink(target, Path.of(entry.getLinkName()));
            return;
        }
        if (entry.isLink()) {
            Files.copy(sameFile(entry), target, LinkOption.NOFOLLOW_LINKS);
        } else {
            copyWhole(tar, target);
        }
        describe(target, entry.getMode(), entry.getLastModifiedTime());
        files++;
    }

    private static void copyWhole(InputStream content, Path target) throws IOException {
        try {
            Files.copy(content, target);
        } catch (IOException e) {
            Files.deleteIfExists(target); // a part would pass for the file
            throw e;
        }
    }

    private boolean leadsInside(TarArchiveEntry entry, Path target) {
        Path link = Path.of(entry.getLinkName());
        boolean inside =
                !link.isAbsolute() && target.resolveSibling(link).normalize().startsWith(real);
        if (!inside) {
            leftOut.accept(entry.getName() + " -> " + entry.getLinkName());
        }
        return inside;
    }

    /** An archive has a file with several names once; the others name the first. */
    private Path sameFile(TarArchiveEntry entry) throws IOException {
        Path first = real.resolve(entry.getLinkName()).normalize();
        if (!first.startsWith(real)
                || !Files.exists(first)
                || !first.toRealPath().startsWith(real)) {
            throw refused(entry.getName(), "it is the same file as '" + entry.getLinkName() + "', which is not there");
        }
        return first;
    }

    private void makeFolder(Path path, String name) throws IOException {
        Path there = path;
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        if (!there.toRealPath().startsWith(real)) {
            throw refused(name, "a link there leads out of the folder");
        }
        Files.createDirectories(path);
    }

    /** Without the bits that let others act as the file's owner: who copies may be root. */
    private static void describe(Path path, int mode, FileTime time) throws IOException {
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
                List.of(),
                List.of("copy what you need one by one"));
    }
}
