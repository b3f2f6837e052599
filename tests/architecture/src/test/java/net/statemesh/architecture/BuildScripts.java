// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;

/** Calls the functions of the checkout's {@code scripts/}. Their messages go to descriptor 3, which discards them. */
final class BuildScripts {
    private static final String PREAMBLE = """
            set -euo pipefail; root=$0; exec 3> /dev/null; say() { echo "$*" >&3; }
            for name in maven changes tests suites ci; do . "$root/scripts/$name.sh"; done
            """;

    private BuildScripts() {}

    /** Returns the lines that the command prints. It fails if the command does. */
    static List<String> run(String command, String... arguments) throws IOException, InterruptedException {
        SystemProgram.Result result = SystemProgram.of(Stream.concat(
                                Stream.of("bash", "-c", PREAMBLE + command, Rooms.ROOT.toString()),
                                Stream.of(arguments))
                        .toList())
                .run();
        assertThat(result.succeeded()).as(result.errors()).isTrue();
        return result.output().lines().toList();
    }

    /** Does the same for a command that reads these lines. */
    static List<String> filter(String command, String... lines) throws IOException, InterruptedException {
        return run("for line; do echo \"$line\"; done | " + command, lines);
    }
}
