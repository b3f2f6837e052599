// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.rootfs;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    /**
     * The names in {@code source} that match a pattern with {@code *}, {@code ?} and {@code [a-z]}. Throws if a plain
     * name does not exist.
     *
     * @param place describes the source in that error
     */
    public static List<String> matches(RootFolder source, String place, String pattern) throws IOException {
        if (Files.exists(source.resolve(pattern))) {
            return List.of(pattern);
        }
        if (!pattern.matches("(?s).*[*?\\[].*")) {
            throw new IOException("'" + pattern + "' does not exist in " + place);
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

    /** Moves a file or a tree to an unused path, which may be on another file system. */
    public static void move(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException _) {
            RootFolder source = new RootFolder(Objects.requireNonNull(from.getParent()));
            new Copier(new RootFolder(Objects.requireNonNull(to.getParent())), null, null).duplicate(source, from, to);
            source.delete(from);
        }
    }

    /**
     * Copies a file to {@code name}, or the contents of a folder into it. Symbolic and hard links inside a folder stay
     * links.
     */
    public void copy(RootFolder source, Path file, String name) throws IOException {
        if (Files.isDirectory(file)) {
            Path to = target.resolve(name);
            makeFolder(to);
            copyChildren(source, file, to, new HashMap<>());
        } else {
            Path to = target.locate(name);
            makeFolder(Objects.requireNonNull(to.getParent()));
            duplicate(source, file, to);
        }
    }

    /**
     * Unlike {@link #copy}, this also copies the owner and mode of a folder itself. The parent of {@code to} must
     * exist.
     */
    public void duplicate(RootFolder source, Path from, Path to) throws IOException {
        copyEntry(source, from, to, new HashMap<>());
    }

    /** Creates a folder and its parents. Those that exist keep their owners. */
    public void makeFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            makeFolder(Objects.requireNonNull(folder.getParent()));
            FileState made = FileState.of(Files.createDirectory(folder));
            // The folder must not keep the group that it inherits from a parent with the set-group-ID bit.
            int gid = made.uid() == 0 ? 0 : made.gid();
            FileState.set(folder, owner == null ? made.uid() : owner.uid(), owner == null ? gid : owner.gid(), 0755);
        }
    }

    private void copyChildren(RootFolder source, Path from, Path to, Map<Long, Path> copiesByInode) throws IOException {
        for (Path child : source.children(from)) {
            copyEntry(source, child, to.resolve(child.getFileName()), copiesByInode);
        }
    }

    private void copyEntry(RootFolder source, Path from, Path to, Map<Long, Path> copiesByInode) throws IOException {
        FileState state = FileState.of(from);
        if (!state.belongsInImage() || target.isReserved(to)) {
            return;
        }
        if (source.implied().contains(from)) {
            if (!Files.isDirectory(to, NOFOLLOW_LINKS)) {
                target.delete(to);
                makeFolder(to);
            }
            copyChildren(source, from, to, copiesByInode);
            return;
        }
        Path first = state.isFile() && state.links() > 1 ? copiesByInode.putIfAbsent(state.inode(), to) : null;
        if (first != null) {
            target.delete(to);
            Files.createLink(to, first);
            return;
        }
        if (!state.isDirectory() || !Files.isDirectory(to, NOFOLLOW_LINKS)) {
            target.delete(to);
            Files.copy(from, to, NOFOLLOW_LINKS);
        }
        if (state.isDirectory()) {
            copyChildren(source, from, to, copiesByInode);
        } else if (state.isFile() && state.modifiedMillis() != 0) {
            // Uploaded sources have no times, and get the current one: web servers derive ETags from it.
            Files.setLastModifiedTime(to, FileTime.fromMillis(state.modifiedMillis()));
        }
        FileState.set(
                to,
                owner == null ? state.uid() : owner.uid(),
                owner == null ? state.gid() : owner.gid(),
                permissions == null ? state.permissions() : permissions);
    }
}
