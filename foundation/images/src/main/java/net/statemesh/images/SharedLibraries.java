// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.SystemProgram;

/** Finds the shared libraries and the dynamic loader that host executables need in an image. */
public final class SharedLibraries {
    /**
     * Matches {@code libc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x…)}, and the loader's line, which has no arrow.
     */
    private static final Pattern FOUND =
            Pattern.compile("^\\s*(?:\\S+ => )?(/\\S+) \\(0x[0-9a-f]+\\)$", Pattern.MULTILINE);

    private SharedLibraries() {}

    /** Returns the dependencies of executables or libraries. An image must have them at the same paths. */
    public static SortedSet<Path> of(List<Path> programs) {
        List<String> command = new ArrayList<>(List.of("ldd"));
        programs.forEach(program -> command.add(program.toString()));
        try {
            SystemProgram.Result ldd = SystemProgram.of(command).run();
            String output = ldd.output();
            if (!ldd.succeeded() || output.contains("not found")) {
                throw unknown(programs, output);
            }
            return named(output);
        } catch (IOException e) {
            throw unknown(programs, String.valueOf(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unknown(programs, "interrupted");
        }
    }

    /** Parses the paths in ldd's output. */
    static SortedSet<Path> named(String output) {
        SortedSet<Path> paths = new TreeSet<>();
        FOUND.matcher(output)
                .results()
                .forEach(line -> paths.add(Path.of(line.group(1)).normalize()));
        return paths;
    }

    private static StateMeshException unknown(List<Path> programs, String output) {
        return new StateMeshException(
                ImageErrors.PROGRAM_MISSING,
                "The libraries that " + programs.getFirst() + " needs are not all there.",
                output.lines().limit(10).toList(),
                List.of("apt-get install -y --reinstall the package that it is from"));
    }
}
