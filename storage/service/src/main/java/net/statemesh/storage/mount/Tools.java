// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;

/** Programs of the machine. */
final class Tools {
    private Tools() {}

    /** What it printed; an IOException has what it said when it failed. */
    static String run(Object... command) throws IOException, InterruptedException {
        SystemProgram.Result result = attempt(command);
        if (!result.succeeded()) {
            throw new IOException(command[0]
                    + (result.late() ? " did not end in time: " : " failed: ")
                    + result.errors().strip());
        }
        return result.output().strip();
    }

    static SystemProgram.Result attempt(Object... command) throws IOException, InterruptedException {
        return SystemProgram.of(new ProcessBuilder(
                        Stream.of(command).map(String::valueOf).toList()))
                .run();
    }

    static boolean isMounted(Path point) throws IOException, InterruptedException {
        return !Files.notExists(point)
                && attempt("findmnt", "--mountpoint", point).succeeded();
    }

    /** Never lazily: what still writes there must not go on while another node gets the volume. */
    static void unmount(Path point) throws IOException, InterruptedException {
        if (isMounted(point)) {
            run("umount", point);
        }
    }
}
