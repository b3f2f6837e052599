// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.folder;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.SourceFiles;
import net.statemesh.images.ImageErrors;
import org.jspecify.annotations.Nullable;

/**
 * A project's folder on disk. Apart from the Git ignore files of its repository, no file outside it is read, even
 * through a symbolic link. The list of {@link #kept} files is computed once, but contents are read on each use. It is
 * not thread-safe.
 */
public final class SourceFolder {
    private static final int MAX_FILES = 100_000;
    private static final long MAX_BYTES = 10L << 30;
    private static final int MAX_DEPTH = 64;
    /** How much of a file is read for detection. The relevant part is at its start. */
    private static final int MAX_READ_BYTES = 1 << 20;

    private final Path folder;
    private final Origin origin;
    private @Nullable IgnoreFiles siteRules;
    private @Nullable SortedSet<String> kept;

    /** Where the files come from, which decides which ignore rules still apply. */
    public enum Origin {
        WORKING_COPY,
        /** .gitignore does not apply to what was committed. */
        COMMIT,
        /** The sender has applied all rules. */
        SELECTION
    }

    /** Opens a folder. {@code committed} says that it is a checkout of a commit, to which .gitignore does not apply. */
    public SourceFolder(Path path, boolean committed) {
        this(path, committed ? Origin.COMMIT : Origin.WORKING_COPY);
    }

    public SourceFolder(Path path, Origin origin) {
        if (!Files.isDirectory(path)) {
            throw new StateMeshException(
                    ImageErrors.FOLDER,
                    "'" + path + "' is " + (Files.exists(path) ? "not a folder." : "missing."),
                    "give a folder that exists");
        }
        try {
            this.folder = path.toRealPath();
        } catch (IOException e) {
            throw unreadable(path, e);
        }
        this.origin = origin;
    }

    /** Returns all files in the folder's root. */
    public SourceFiles top() {
        SortedSet<String> names = new TreeSet<>();
        entries(folder).stream()
                .filter(Files::isRegularFile)
                .forEach(file -> names.add(FolderListing.relative(folder, file)));
        return new SourceFiles(names, this::read);
    }

    /** The files that a static site would serve: those that are neither hidden nor ignored, and {@code .well-known}. */
    public SourceFiles published() {
        SortedSet<String> paths = new TreeSet<>();
        collectPublished(folder, new HashSet<>(), paths, new TreeSet<>());
        return new SourceFiles(paths, this::read);
    }

    /** The files and folders that a static site omits only because of an ignore file. */
    public SortedSet<String> withheld() {
        SortedSet<String> paths = new TreeSet<>();
        collectPublished(folder, new HashSet<>(), new TreeSet<>(), paths);
        return paths;
    }

    /** Whether an ignore file keeps this relative path, or what it links to, out of a static site. */
    public boolean withholds(String path) {
        if (siteRules == null) {
            siteRules = IgnoreFiles.ofSite(folder, origin);
        }
        Path entry = folder.resolve(path);
        boolean isFolder = Files.isDirectory(entry);
        if (siteRules.cover(entry, isFolder)) {
            return true;
        }
        try {
            Path target = entry.toRealPath();
            return !target.equals(entry) && target.startsWith(folder) && siteRules.cover(target, isFolder);
        } catch (IOException _) {
            return false; // Packing the site reports a broken link.
        }
    }

    /** Links that leave the folder, and folders over the limits, are refused when the site is packed. */
    private void collectPublished(Path directory, Set<Path> seen, SortedSet<String> paths, SortedSet<String> withheld) {
        try {
            Path real = directory.toRealPath();
            if (!real.startsWith(folder)
                    || !seen.add(real)
                    || paths.size() > MAX_FILES
                    || real.getNameCount() > folder.getNameCount() + MAX_DEPTH) {
                return;
            }
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
        for (Path entry : entries(directory)) {
            String name = String.valueOf(entry.getFileName());
            if (name.startsWith(".") && !name.equals(".well-known")) {
                continue;
            }
            String path = FolderListing.relative(folder, entry);
            if (withholds(path)) {
                withheld.add(path);
            } else if (Files.isDirectory(entry)) {
                collectPublished(entry, seen, paths, withheld);
            } else {
                paths.add(path);
            }
        }
    }

    /** The files that a build receives. */
    public SourceFiles kept() {
        if (kept == null) {
            kept = new Walk().all();
        }
        SortedSet<String> paths = kept;
        return new SourceFiles(paths, path -> paths.contains(path) ? read(path) : Optional.empty());
    }

    /**
     * Copies {@link #kept} with normalized modes, so that every checkout gives the same result. Links are copied as
     * links.
     */
    public void copyTo(Path target) throws IOException {
        for (String path : kept().paths()) {
            Path from = folder.resolve(path);
            Path to = target.resolve(path);
            makeFolder(Objects.requireNonNull(to.getParent()));
            Files.copy(from, to, LinkOption.NOFOLLOW_LINKS);
            if (!Files.isSymbolicLink(to)) {
                boolean program = Files.getPosixFilePermissions(from).contains(PosixFilePermission.OWNER_EXECUTE);
                Files.setPosixFilePermissions(to, PosixFilePermissions.fromString(program ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
    }

    private static void makeFolder(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            makeFolder(Objects.requireNonNull(path.getParent()));
            Files.setPosixFilePermissions(Files.createDirectory(path), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private Optional<byte[]> read(String path) {
        return read(folder.resolve(path), folder);
    }

    static Optional<byte[]> read(Path file, Path inside) {
        try {
            if (!Files.isRegularFile(file) || !file.toRealPath().startsWith(inside)) {
                return Optional.empty();
            }
            try (InputStream content = Files.newInputStream(file)) {
                return Optional.of(content.readNBytes(MAX_READ_BYTES));
            }
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static List<Path> entries(Path directory) {
        try (Stream<Path> all = Files.list(directory)) {
            return all.toList();
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
    }

    private static StateMeshException unreadable(Path path, IOException cause) {
        return new StateMeshException(
                ImageErrors.FOLDER,
                "Cannot read '" + path + "'.",
                List.of(String.valueOf(cause)),
                List.of("check its permissions", "name it in .statemeshignore"),
                cause);
    }

    /** Collects the files that no ignore rule excludes. */
    private final class Walk {
        private final IgnoreFiles ignoreFiles = IgnoreFiles.ofBuild(folder, origin);
        private final SortedSet<String> found = new TreeSet<>();
        private long sizeBytes;

        SortedSet<String> all() {
            walk(folder, 0);
            return found;
        }

        private void walk(Path directory, int depth) {
            for (Path entry : entries(directory)) {
                boolean isFolder = Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
                if (ignoreFiles.leaveOut(entry, isFolder)) {
                    continue;
                }
                String path = FolderListing.relative(folder, entry);
                if (isFolder) {
                    require(depth < MAX_DEPTH, path);
                    walk(entry, depth + 1);
                } else if (Files.isSymbolicLink(entry) || Files.isRegularFile(entry)) {
                    found.add(path);
                    sizeBytes += Files.isSymbolicLink(entry) ? 0 : size(entry);
                    require(found.size() <= MAX_FILES && sizeBytes <= MAX_BYTES, path);
                }
            }
        }

        private void require(boolean withinLimits, String path) {
            if (!withinLimits) {
                throw new StateMeshException(
                        ImageErrors.TOO_LARGE,
                        "'" + folder + "' has more than " + MAX_FILES + " files, " + (MAX_BYTES >> 30) + " GiB or "
                                + MAX_DEPTH + " levels of folders.",
                        List.of("counted up to '" + path + "'"),
                        List.of("name what the build does not need in .statemeshignore"));
            }
        }
    }
}
