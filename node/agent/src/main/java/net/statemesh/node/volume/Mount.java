// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A line of /proc/self/mountinfo; see proc_pid_mountinfo(5).
 *
 * @param type the file system type, for example {@code ext4} or {@code nsfs}
 */
public record Mount(Path point, String type) {
    private static final int POINT_FIELD = 4;
    private static final String OPTIONAL_FIELDS_END = " - ";

    /** Returns the mounts of this process's mount namespace. */
    public static List<Mount> all() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mountinfo")).stream()
                .map(Mount::parse)
                .toList();
    }

    /** Returns whether the folder is a mount point. The path must not contain symbolic links. */
    public static boolean isOn(Path folder) throws IOException {
        return all().stream().anyMatch(mount -> mount.point().equals(folder));
    }

    /** Whether the mount that holds this path is shared or a slave. */
    static boolean propagatesTo(Path path) {
        try {
            Path real = path.toRealPath();
            return Files.readAllLines(Path.of("/proc/self/mountinfo")).stream()
                    .filter(line -> real.startsWith(parse(line).point()))
                    .reduce((upper, next) ->
                            parse(next).point().startsWith(parse(upper).point()) ? next : upper)
                    .filter(line -> line.matches(".* (shared|master):\\d+ .*"))
                    .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Mount parse(String line) {
        String behind = line.substring(line.indexOf(OPTIONAL_FIELDS_END) + OPTIONAL_FIELDS_END.length());
        return new Mount(Path.of(unescape(line.split(" ", -1)[POINT_FIELD])), behind.substring(0, behind.indexOf(' ')));
    }

    /** The kernel writes space, tab, newline and backslash as octal escapes. */
    private static String unescape(String field) {
        return field.replace("\\040", " ")
                .replace("\\011", "\t")
                .replace("\\012", "\n")
                .replace("\\134", "\\");
    }
}
