// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.rootfs;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A folder that is the root of an image's files. Absolute links and {@code ..} stay inside it, as they would in a
 * container.
 *
 * @param reserved paths below it that are not part of the image, such as mount points
 * @param implied folders that an ignore file excludes, and that remain only as the parents of included files
 */
public record RootFolder(Path path, Set<Path> reserved, Set<Path> implied) {
    private static final int MAX_LINKS = 40;

    public RootFolder(Path path, Set<Path> reserved) {
        this(path, reserved, Set.of());
    }

    public RootFolder(Path path) {
        this(path, Set.of());
    }

    /** Follows all links outside of reserved paths. The result need not exist. */
    public Path resolve(String name) throws IOException {
        Deque<String> pending = new ArrayDeque<>(parts(name));
        Path current = path;
        int links = 0;
        while (!pending.isEmpty()) {
            String part = pending.pop();
            Path next = current.resolve(part);
            if (part.equals("..")) {
                current = current.equals(path) ? path : Objects.requireNonNull(current.getParent());
            } else if (!isReserved(next) && Files.isSymbolicLink(next)) {
                if (++links > MAX_LINKS) {
                    throw new FileSystemException(name, null, "too many levels of symbolic links");
                }
                String target = Files.readSymbolicLink(next).toString();
                parts(target).reversed().forEach(pending::push);
                current = target.startsWith("/") ? path : current;
            } else {
                current = next;
            }
        }
        return current;
    }

    /** As {@link #resolve}, but a link at the end is not followed. */
    public Path locate(String name) throws IOException {
        List<String> parts = parts(name);
        return parts.isEmpty() || parts.getLast().equals("..")
                ? resolve(name)
                : resolve(String.join("/", parts.subList(0, parts.size() - 1))).resolve(parts.getLast());
    }

    /** The absolute path in the image. */
    public String nameOf(Path file) {
        return "/" + path.relativize(file);
    }

    public boolean isReserved(Path file) {
        return reserved.stream().anyMatch(file::startsWith);
    }

    /** Whether the folder must stay in place, because it is the root or contains a reserved path. */
    public boolean isPinned(Path folder) {
        return folder.equals(path) || reserved.stream().anyMatch(each -> each.startsWith(folder));
    }

    /** Sorted, without what is reserved. */
    public List<Path> children(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.filter(child -> !reserved.contains(child)).sorted().toList();
        }
    }

    /** Deletes a file or a tree, if it exists, except for what is reserved or pinned. */
    public void delete(Path file) throws IOException {
        if (file.equals(path) || Files.isDirectory(file, NOFOLLOW_LINKS)) {
            for (Path child : children(file)) {
                delete(child);
            }
        }
        if (!isPinned(file)) {
            Files.deleteIfExists(file);
        }
    }

    /** Renames everything that is not reserved into a new folder of the same file system. */
    public RootFolder moveTo(Path target) throws IOException {
        move(path, target);
        return new RootFolder(target);
    }

    private void move(Path from, Path to) throws IOException {
        if (!isPinned(from)) {
            Files.move(from, to);
            return;
        }
        Files.createDirectories(to);
        for (Path child : children(from)) {
            move(child, to.resolve(child.getFileName()));
        }
        if (!from.equals(path)) {
            FileState state = FileState.of(from);
            FileState.set(to, state.uid(), state.gid(), state.permissions());
        }
    }

    private static List<String> parts(String name) {
        return Stream.of(name.split("/", -1))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .toList();
    }
}
