// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.folder;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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
import net.statemesh.cli.source.IgnoreRules;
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

    /** Excluded regardless of ignore files. A {@code SELECTION} is not filtered again. */
    private static final IgnoreRules NEVER =
            IgnoreRules.NONE.andGit("", ".git\n.hg\n.svn\n.env\n".getBytes(StandardCharsets.UTF_8));
    /** Secrets and locally installed files, which are excluded unless an ignore file negates the pattern. */
    private static final String USUALLY =
            ".env.*\n.envrc\nnode_modules\n.venv\n/venv\n__pycache__\n/target\n/.gradle\n";

    private final Path folder;
    private final boolean committed;
    private final boolean selected;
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
        this.committed = origin != Origin.WORKING_COPY;
        this.selected = origin == Origin.SELECTION;
    }

    /** Returns all files in the folder's root. */
    public SourceFiles top() {
        SortedSet<String> names = new TreeSet<>();
        entries(folder).stream()
                .filter(Files::isRegularFile)
                .forEach(file -> names.add(FolderListing.relative(folder, file)));
        return new SourceFiles(names, this::read);
    }

    /**
     * The files that a static site would serve: those that are not hidden, and {@code .well-known}, whatever the ignore
     * files say.
     */
    public SourceFiles published() {
        SortedSet<String> paths = new TreeSet<>();
        collectPublished(folder, new HashSet<>(), paths);
        return new SourceFiles(paths, this::read);
    }

    /** Links that leave the folder, and folders over the limits, are refused when the site is packed. */
    private void collectPublished(Path directory, Set<Path> seen, SortedSet<String> paths) {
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
            if (Files.isDirectory(entry)) {
                collectPublished(entry, seen, paths);
            } else {
                paths.add(FolderListing.relative(folder, entry));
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

    private static Optional<byte[]> read(Path file, Path inside) {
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

    /**
     * Collects the files that no ignore rule excludes. Git patterns apply from the repository's root, which may be
     * above the folder.
     */
    private final class Walk {
        private final Path repository = committed ? folder : repositoryOf(folder);
        private final IgnoreRules docker = read(".containerignore")
                .or(() -> read(".dockerignore"))
                .map(IgnoreRules::docker)
                .orElse(IgnoreRules.NONE);
        private final byte[] own = read(".statemeshignore").orElse(new byte[0]);
        private final SortedSet<String> found = new TreeSet<>();
        private long sizeBytes;

        SortedSet<String> all() {
            IgnoreRules rules = IgnoreRules.NONE.andGit(prefix(folder), USUALLY.getBytes(StandardCharsets.UTF_8));
            rules = with(rules, repository.resolve(".git/info/exclude"), repository);
            for (Path above = repository;
                    !above.equals(folder);
                    above = above.resolve(above.relativize(folder).getName(0))) {
                rules = with(rules, above.resolve(".gitignore"), above);
            }
            walk(folder, rules, 0);
            return found;
        }

        private void walk(Path directory, IgnoreRules inherited, int depth) {
            IgnoreRules git = with(inherited, directory.resolve(".gitignore"), directory);
            IgnoreRules rules = git.andGit(prefix(folder), own);
            for (Path entry : entries(directory)) {
                boolean isFolder = Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
                String path = FolderListing.relative(folder, entry);
                if (!selected
                        && (NEVER.leavesOut(path, isFolder)
                                || rules.leavesOut(FolderListing.relative(repository, entry), isFolder)
                                || (docker.leavesOut(path, isFolder) && !(isFolder && docker.hasExceptions())))) {
                    continue;
                }
                if (isFolder) {
                    require(depth < MAX_DEPTH, path);
                    walk(entry, git, depth + 1);
                } else if (Files.isSymbolicLink(entry) || Files.isRegularFile(entry)) {
                    found.add(path);
                    sizeBytes += Files.isSymbolicLink(entry) ? 0 : size(entry);
                    require(found.size() <= MAX_FILES && sizeBytes <= MAX_BYTES, path);
                }
            }
        }

        private IgnoreRules with(IgnoreRules rules, Path file, Path directory) {
            return committed
                    ? rules
                    : read(file, repository)
                            .map(patterns -> rules.andGit(prefix(directory), patterns))
                            .orElse(rules);
        }

        private String prefix(Path directory) {
            return directory.equals(repository) ? "" : FolderListing.relative(repository, directory) + "/";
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

        private static Path repositoryOf(Path folder) {
            for (Path above = folder; above != null; above = above.getParent()) {
                if (Files.exists(above.resolve(".git"))) {
                    return above;
                }
            }
            return folder;
        }
    }
}
