// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.statemesh.machine.SystemProgram;

/** Runs scripts under a time limit, so that a hung mount fails a test instead of blocking it. */
final class Shell {
    private static final Duration LIMIT = Duration.ofMinutes(8);
    private static final Duration PYTHON_LIMIT = Duration.ofHours(1);

    private Shell() {}

    static SystemProgram.Result attempt(Path folder, String script) throws IOException, InterruptedException {
        return SystemProgram.of(command(folder, script, LIMIT))
                .limit(LIMIT.plusSeconds(10))
                .run();
    }

    /** Returns the output of a script that must succeed. */
    static String run(Path folder, String script) throws IOException, InterruptedException {
        SystemProgram.Result result = attempt(folder, script);
        assertThat(result.succeeded())
                .as("%s%nexit code %d%n%s", script, result.exitCode(), result.output())
                .isTrue();
        return result.output().strip();
    }

    private static List<String> command(Path folder, String script, Duration limit) {
        return List.of(
                "timeout",
                "-k",
                "5",
                Long.toString(limit.toSeconds()),
                "bash",
                "-euo",
                "pipefail",
                "-c",
                "export LC_ALL=C; cd \"$0\"\n" + script,
                folder.toString());
    }

    /** A Python process that keeps its files open between the statements that a test sends. */
    static final class Python implements AutoCloseable {
        private static final String LOOP = """
                import errno, fcntl, mmap, os, struct, sys
                for line in sys.stdin:
                    try:
                        result = None
                        exec(line)
                        print('ok' if result is None else result, flush=True)
                    except OSError as e:
                        print(errno.errorcode[e.errno], flush=True)
                """;

        private final Process process;

        Python(Path folder) throws IOException {
            process = new ProcessBuilder(command(folder, "exec python3 -c \"" + LOOP + "\"", PYTHON_LIMIT))
                    .redirectErrorStream(true)
                    .start();
        }

        /** Returns {@code ok}, the value of the variable {@code result}, or the name of the error. */
        String call(String statement) throws IOException {
            send(statement);
            return receive();
        }

        void send(String statement) throws IOException {
            process.outputWriter(UTF_8).append(statement).append('\n').flush();
        }

        String receive() throws IOException {
            return process.inputReader(UTF_8).readLine();
        }

        @Override
        public void close() {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
