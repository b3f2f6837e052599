// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.volumes;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;

/** Runs the programs that the storage benchmarks measure with. */
public final class Commands {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private Commands() {}

    /** Returns the output, or throws if the program fails. */
    public static String run(Object... words) throws IOException, InterruptedException {
        List<String> command = Stream.of(words).map(String::valueOf).toList();
        SystemProgram.Result result = SystemProgram.of(command).limit(LIMIT).run();
        if (!result.succeeded()) {
            throw new IOException(String.join(" ", command) + " failed: " + result.output() + result.errors());
        }
        return result.output().strip();
    }
}
