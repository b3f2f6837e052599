// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.objects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.statemesh.machine.Parts;
import net.statemesh.machine.SystemProgram;

/** Runs programs of the machine to their end. */
final class Commands {
    private Commands() {}

    /** Returns the standard output. */
    static String run(Object... words) throws IOException, InterruptedException {
        List<String> command = Stream.of(words).map(Object::toString).toList();
        SystemProgram.Result result =
                SystemProgram.of(new ProcessBuilder(command)).run();
        if (!result.succeeded()) {
            throw new IOException(command.getFirst() + " failed: " + result.output() + result.errors());
        }
        return result.output().strip();
    }

    /** Creates a temporary folder that is removed with the other parts. */
    static Path scratchFolder(Parts parts) throws IOException {
        Path folder = Files.createTempDirectory("statemesh-objects");
        parts.keep(() -> run("rm", "-r", "--one-file-system", folder));
        return folder;
    }

    /** Repeats a step of a start until it succeeds, for at most two minutes. */
    static <T> T retry(Callable<T> step) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (true) {
            try {
                return step.call();
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                Thread.sleep(250);
            }
        }
    }
}
