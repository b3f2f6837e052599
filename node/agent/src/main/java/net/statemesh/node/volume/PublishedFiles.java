// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.FileTree;
import net.statemesh.node.state.PrivateFiles;
import net.statemesh.node.volume.VolumeFiles.Content;

/**
 * Atomically replaces the files of a volume that only the agent writes, so readers see the old set or the new one,
 * never a mix. The layout is the kubelet's, on which file watchers rely. Each set has its own folder, the symbolic link
 * {@code ..data} points to the current one, and each visible name is a link through {@code ..data}.
 */
final class PublishedFiles {
    private static final String RESERVED = "..";
    private static final String CURRENT = "..data";
    private static final int FOLDER_MODE = 0755;

    private final Path folder;
    private final Ownership ownership;

    PublishedFiles(Path folder, Ownership ownership) {
        this.folder = folder;
        this.ownership = ownership;
    }

    static boolean areIn(Path folder) {
        return Files.isDirectory(folder.resolve(CURRENT));
    }

    /**
     * Returns whether anything changed. The caller must serialize calls for a folder. Paths are not checked here;
     * {@link VolumeFiles} has validated them.
     */
    boolean replace(Map<String, Content> files) throws IOException {
        Path current = folder.resolve(CURRENT);
        if (Files.isSymbolicLink(current) && holds(current, files)) {
            return false;
        }
        ownership.folder(folder, FOLDER_MODE);
        Path next = Files.createTempDirectory(folder, RESERVED);
        ownership.folder(next, FOLDER_MODE);
        for (Map.Entry<String, Content> file : files.entrySet()) {
            write(next, file.getKey(), file.getValue());
        }
        link(CURRENT, next.getFileName());
        Set<String> names = files.keySet().stream().map(PublishedFiles::first).collect(Collectors.toSet());
        for (String name : names) {
            link(name, Path.of(CURRENT, name));
        }
        removeAllBut(names, next);
        return true;
    }

    private static String first(String path) {
        return Path.of(path).getName(0).toString();
    }

    private boolean holds(Path current, Map<String, Content> files) throws IOException {
        Path root = current.toRealPath();
        try (Stream<Path> tree = Files.walk(root)) {
            Set<String> there = tree.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .collect(Collectors.toSet());
            if (!there.equals(files.keySet())) {
                return false;
            }
        }
        for (Map.Entry<String, Content> file : files.entrySet()) {
            Path path = root.resolve(file.getKey());
            boolean same = mode(path) == ownership.ofFile(file.getValue().mode())
                    && Arrays.equals(
                            Files.readAllBytes(path), file.getValue().bytes().toByteArray());
            if (!same) {
                return false;
            }
        }
        return true;
    }

    private static int mode(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:mode") & 07777;
    }

    private void write(Path root, String path, Content content) throws IOException {
        Path file = root.resolve(path);
        Path above = root;
        for (Path part : root.relativize(Objects.requireNonNull(file.getParent()))) {
            above = above.resolve(part);
            if (!above.equals(root) && !Files.isDirectory(above)) {
                Files.createDirectory(above);
                ownership.folder(above, FOLDER_MODE);
            }
        }
        Files.write(file, content.bytes().toByteArray());
        ownership.file(file, content.mode());
    }

    /** Creates or replaces a link. An earlier agent may have left a plain file or folder with this name. */
    private void link(String name, Path target) throws IOException {
        Path link = folder.resolve(name);
        if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target)) {
            return;
        }
        if (Files.isDirectory(link, LinkOption.NOFOLLOW_LINKS)) {
            PrivateFiles.removeTree(link);
        }
        Path draft = folder.resolve(CURRENT + "_new");
        Files.deleteIfExists(draft);
        Files.createSymbolicLink(draft, target);
        Files.move(draft, link, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private void removeAllBut(Set<String> names, Path data) throws IOException {
        for (Path entry : FileTree.entries(folder)) {
            String name = String.valueOf(entry.getFileName());
            boolean wanted =
                    name.startsWith(RESERVED) ? name.equals(CURRENT) || entry.equals(data) : names.contains(name);
            if (!wanted) {
                PrivateFiles.removeTree(entry);
            }
        }
    }
}
