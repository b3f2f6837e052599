// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.folder;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.IgnoreRules;
import net.statemesh.images.ImageErrors;

/**
 * Lists files, links and folders below a folder, as relative paths with slashes. It never descends into a link, and
 * throws if there are too many entries or levels.
 */
public final class FolderListing {
    private static final int MAX_ENTRIES = 100_000;
    private static final int MAX_DEPTH = 64;

    private FolderListing() {}

    /** The context of a Dockerfile: everything that its ignore file does not exclude. */
    public static NavigableSet<String> dockerContext(Path folder) throws IOException {
        return context(folder, dockerIgnoreFile(folder).map(folder::resolve));
    }

    /** As {@link #dockerContext(Path)}, but the Dockerfile's own ignore file replaces that of the folder. */
    public static NavigableSet<String> dockerContext(Path folder, Path dockerfile) throws IOException {
        Optional<Path> own = ownIgnoreFile(dockerfile);
        return own.isPresent() ? context(folder, own) : dockerContext(folder);
    }

    /** The ignore file that is named after a Dockerfile, in buildah's order. */
    public static Optional<Path> ownIgnoreFile(Path dockerfile) {
        return Stream.of(".dockerignore", ".containerignore")
                .map(suffix -> dockerfile.resolveSibling(dockerfile.getFileName() + suffix))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    private static NavigableSet<String> context(Path folder, Optional<Path> ignoreFile) throws IOException {
        IgnoreRules rules =
                ignoreFile.isEmpty() ? IgnoreRules.NONE : IgnoreRules.docker(Files.readAllBytes(ignoreFile.get()));
        return list(folder, (path, isFolder) -> !rules.leavesOut(path, isFolder), rules.hasExceptions());
    }

    public static Optional<String> dockerIgnoreFile(Path folder) {
        return Stream.of(".containerignore", ".dockerignore")
                .filter(name -> Files.isRegularFile(folder.resolve(name)))
                .findFirst();
    }

    /** What a static site publishes: everything that is neither hidden nor withheld, and {@code .well-known}. */
    public static NavigableSet<String> visible(Path folder, Predicate<String> withheld) throws IOException {
        return list(
                folder, (path, _) -> !path.matches("(?s)(.*/)?\\.(?!well-known$)[^/]*") && !withheld.test(path), false);
    }

    /** The path of {@code file} below {@code folder}, with slashes on every operating system. */
    public static String relative(Path folder, Path file) {
        return folder.relativize(file).toString().replace(folder.getFileSystem().getSeparator(), "/");
    }

    /** @param searchesExcluded whether an excluded folder can have included files */
    private static NavigableSet<String> list(
            Path folder, BiPredicate<String, Boolean> includes, boolean searchesExcluded) throws IOException {
        NavigableSet<String> found = new TreeSet<>();
        Deque<Path> pending = new ArrayDeque<>(List.of(folder));
        while (!pending.isEmpty()) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(pending.pop())) {
                for (Path entry : entries) {
                    String path = relative(folder, entry);
                    BasicFileAttributes attributes =
                            Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                    boolean included = !attributes.isOther() && includes.test(path, attributes.isDirectory());
                    if (included) {
                        found.add(path);
                    }
                    if (attributes.isDirectory() && (included || searchesExcluded)) {
                        pending.push(entry);
                    }
                    if (found.size() > MAX_ENTRIES || entry.getNameCount() > folder.getNameCount() + MAX_DEPTH) {
                        throw new StateMeshException(
                                ImageErrors.TOO_LARGE,
                                "'" + folder + "' has more than " + MAX_ENTRIES + " files or " + MAX_DEPTH
                                        + " levels of folders.",
                                List.of("counted up to '" + path + "'"),
                                List.of("list what the build does not need in .dockerignore"));
                    }
                }
            }
        }
        return found;
    }
}
