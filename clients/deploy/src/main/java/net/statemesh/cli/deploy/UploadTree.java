// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.compose.FileTree;

/**
 * Uploaded files in memory. Its paths are only names: they never reach a file system. {@link Upload} has validated
 * them. The tree does not change after construction.
 */
final class UploadTree implements FileTree {
    static final Path ROOT = Path.of("/upload");

    /** The folder that {@code ~} expands to. It has no files. */
    static final Path HOME = Path.of("/home");

    private static final int MAX_FILE_BYTES = 1 << 20;

    private final SortedMap<Path, File> files = new TreeMap<>();
    private final Map<Path, SortedSet<String>> folders = new HashMap<>();

    UploadTree(Map<String, byte[]> contents, Set<String> executable) {
        contents.forEach((name, content) -> {
            Path path = ROOT.resolve(name);
            files.put(path, new File(content, executable.contains(name)));
            for (; !path.equals(ROOT); path = Objects.requireNonNull(path.getParent())) {
                folders.computeIfAbsent(path.getParent(), _ -> new TreeSet<>()).add(String.valueOf(path.getFileName()));
            }
        });
        for (Path path : files.keySet()) {
            if (folders.containsKey(path)) {
                throw Upload.invalid(
                        "The upload has '" + ROOT.relativize(path) + "' as both a file and a folder.",
                        "remove one of them");
            }
        }
    }

    @Override
    public Entry at(Path path) {
        File file = files.get(path);
        if (file != null) {
            return file.content().length > MAX_FILE_BYTES ? new Large(file.content().length) : file;
        }
        SortedSet<String> names = folders.get(path);
        return names == null ? new Missing() : new Folder(List.copyOf(names), Set.of());
    }

    /**
     * The file at {@code path} or all files below it, as entries of an archive in which that path is called
     * {@code name}.
     */
    List<SourceArchive.Entry> entries(Path path, String name) {
        return files.entrySet().stream()
                .filter(file -> file.getKey().startsWith(path))
                .<SourceArchive.Entry>map(file -> entry(
                        file.getKey().equals(path) ? name : name + "/" + path.relativize(file.getKey()),
                        file.getValue().content(),
                        file.getValue().executable()))
                .toList();
    }

    static SourceArchive.File entry(String name, byte[] content, boolean executable) {
        return new SourceArchive.File(
                name, executable ? 0755 : 0644, content.length, () -> new ByteArrayInputStream(content));
    }
}
