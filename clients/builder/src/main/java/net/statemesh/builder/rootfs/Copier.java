// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.rootfs;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Copies files into a root folder.
 *
 * @param owner null keeps the owner of each file
 * @param permissions null keeps those of each file
 */
public record Copier(
        RootFolder target,
        @Nullable Account owner,
        @Nullable Integer permissions) {
    /** The names in {@code source} that match a pattern with {@code *}, {@code ?} and {@code [a-z]}. Throws if a plain name does not exist. */
    public static List<String> matches(RootFolder source, String pattern) throws IOException {
        if (Files.exists(source.resolve(pattern))) {
            return List.of(pattern);
        }
        if (!pattern.matches("(?s).*[*?\\[].*")) {
            throw new IOException("'" + pattern + "' does not exist, or an ignore file excludes it");
        }
        List<String> found = List.of("");
        for (String part : pattern.split("/+", 0)) {
            List<String> below = new ArrayList<>();
            for (String name : found) {
                Path folder = source.resolve(name);
                if (part.matches("\\.{0,2}")) {
                    below.add(name + "/" + part);
                } else if (Files.isDirectory(folder)) {
                    source.children(folder).stream()
                            .map(Path::getFileName)
                            .filter(glob(part)::matches)
                            .forEach(child -> below.add(name + "/" + child));
                }
            }
            found = below;
        }
        return found;
    }

    private static PathMatcher glob(String part) throws IOException {
        try {
            return FileSystems.getDefault()
                    .getPathMatcher("glob:" + part.replace("[^", "[!").replace("{", "\\{"));
        } catch (PatternSyntaxException e) {
            throw new IOException("'" + part + "' is not a valid pattern", e);
        }
    }

    /** Copies a file to {@code name}, or the contents of a folder into it. Links inside a folder stay links. */
    public void copy(RootFolder source, Path file, String name) throws IOException {
        Path to = target.resolve(name);
        if (!Files.isDirectory(file)) {
            makeFolder(Objects.requireNonNull(to.getParent()));
            copyEntry(source, file, to);
        } else if (Files.exists(to) || file.equals(source.path())) {
            makeFolder(to);
            copyChildren(source, file, to);
        } else {
            makeFolder(Objects.requireNonNull(to.getParent()));
            copyEntry(source, file, to);
        }
    }

    /** Creates a folder and its parents. Those that exist keep their owners. */
    public void makeFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            makeFolder(Objects.requireNonNull(folder.getParent()));
            FileState made = FileState.of(Files.createDirectory(folder));
            FileState.set(
                    folder, owner == null ? made.uid() : owner.uid(), owner == null ? made.gid() : owner.gid(), 0755);
        }
    }

    private void copyChildren(RootFolder source, Path from, Path to) throws IOException {
        for (Path child : source.children(from)) {
            copyEntry(source, child, to.resolve(child.getFileName()));
        }
    }

    private void copyEntry(RootFolder source, Path from, Path to) throws IOException {
        FileState state = FileState.of(from);
        if (!state.belongsInImage() || target.isReserved(to)) {
            return;
        }
        if (state.isDirectory() && Files.isSymbolicLink(to) && Files.isDirectory(target.resolve(target.nameOf(to)))) {
            copyChildren(source, from, target.resolve(target.nameOf(to)));
            return;
        }
        if (!state.isDirectory() || !Files.isDirectory(to, NOFOLLOW_LINKS)) {
            target.delete(to);
            Files.copy(from, to, NOFOLLOW_LINKS);
        }
        if (state.isDirectory()) {
            copyChildren(source, from, to);
        } else if (state.isFile() && state.modifiedMillis() != 0) {
            // Uploaded sources have no times, and keep the current one: web servers derive ETags from it.
            Files.setLastModifiedTime(to, FileTime.fromMillis(state.modifiedMillis()));
        }
        FileState.set(
                to,
                owner == null ? state.uid() : owner.uid(),
                owner == null ? state.gid() : owner.gid(),
                permissions == null ? state.permissions() : permissions);
    }
}
