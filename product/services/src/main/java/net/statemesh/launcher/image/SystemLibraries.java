// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import net.statemesh.launcher.process.Command;

/** The shared libraries of this machine that programs need: the C library, its loader, and little else. */
final class SystemLibraries {
    /** {@code libc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x…)}, and the loader itself without an arrow. */
    private static final Pattern FOUND =
            Pattern.compile("^\\s*(?:\\S+ => )?(/\\S+) \\(0x[0-9a-f]+\\)$", Pattern.MULTILINE);

    private SystemLibraries() {}

    /**
     * Where the loader finds them, and has to find them in an image.
     *
     * @param programs programs and libraries
     * @param own folder whose libraries the programs bring along
     */
    static SortedSet<Path> of(List<Path> programs, Path own) {
        SortedSet<Path> found = new TreeSet<>();
        for (Path program : programs) {
            found.addAll(named(Command.run(List.of("ldd", program.toString()))));
        }
        found.removeIf(library -> library.startsWith(own));
        return found;
    }

    /** The paths in what ldd prints. */
    static List<Path> named(String output) {
        return FOUND.matcher(output)
                .results()
                .map(line -> Path.of(line.group(1)).normalize())
                .toList();
    }
}
