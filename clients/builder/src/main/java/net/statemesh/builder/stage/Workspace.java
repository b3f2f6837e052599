// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.stage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.builder.rootfs.RootFolder;

/**
 * Where a build keeps its files.
 *
 * @param root the only folder in which commands can run; the build replaces all but its reserved paths
 * @param aside a reserved folder of {@code root}, so that files can be renamed between the two
 * @param layers a folder outside of {@code root}, for everything that commands should not see
 */
public record Workspace(RootFolder root, Path aside, Path layers) {
    /** The build leaves the {@code mountPoints} in {@code root} alone. */
    public static Workspace create(Path root, Collection<String> mountPoints, Path layers) throws IOException {
        Path aside = root.resolve(".statemesh");
        Set<Path> reserved = new HashSet<>(Set.of(aside));
        mountPoints.stream()
                .filter(name -> !name.equals("/"))
                .forEach(name -> reserved.add(root.resolve(name.substring(1))));
        // Every path is compared with these, so those below another one are left out.
        return new Workspace(
                new RootFolder(
                        root,
                        reserved.stream()
                                .filter(path -> reserved.stream()
                                        .noneMatch(other -> !other.equals(path) && path.startsWith(other)))
                                .collect(Collectors.toUnmodifiableSet())),
                aside,
                Files.createDirectories(layers));
    }

    /** Returns an unused path outside of the root. */
    Path newPlace() throws IOException {
        return Files.createTempDirectory(layers, "").resolve("files");
    }

    RootFolder newRoot() throws IOException {
        return new RootFolder(Files.createDirectory(newPlace()));
    }
}
