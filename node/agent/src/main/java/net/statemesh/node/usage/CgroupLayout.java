// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.usage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cgroup mounts of this machine.
 *
 * @param unified true for cgroup v2; false for v1 and hybrid layouts, which container runtimes treat alike
 */
public record CgroupLayout(Path root, boolean unified) {
    /** Detects the layout below {@code root}, normally {@code /sys/fs/cgroup}. */
    public static CgroupLayout detect(Path root) {
        return new CgroupLayout(root, Files.exists(root.resolve("cgroup.controllers")));
    }

    /** Returns a cgroup's folder for one controller. */
    public Path group(String controller, String path) {
        Path hierarchy = unified ? root : root.resolve(controller);
        return hierarchy.resolve(path.startsWith("/") ? path.substring(1) : path);
    }

    /** Returns a cgroup's folders in all hierarchies, whether or not they exist. */
    public List<Path> everywhere(String path) {
        String relative = path.startsWith("/") ? path.substring(1) : path;
        if (unified) {
            return List.of(root.resolve(relative));
        }
        try (Stream<Path> hierarchies = Files.list(root)) {
            return hierarchies
                    .filter(Files::isDirectory)
                    .filter(h -> !Files.isSymbolicLink(h))
                    .map(h -> h.resolve(relative))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
