// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A shell script beside the tests, in a session of its own. Its standard input ends when it is closed, and also when the tests end in
 * any other way, so that what it does last is done whatever happened.
 */
public final class Companion implements AutoCloseable {
    private static final int STOP_SECONDS = 120;

    /** Runs the command until the end; its exit code is nobody's concern. */
    private static final String PROCESS = "\"$@\" & read -r _; kill -9 $! 2>/dev/null; wait; exit 0";

    private final Process process;
    private final Path log;

    private Companion(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /** A process that gets SIGKILL at the end. */
    public static Companion process(Path log, String... command) {
        return script(log, PROCESS, command);
    }

    static Companion script(Path log, String script, String... arguments) {
        List<String> line = new ArrayList<>(List.of("setsid", "sh", "-c", script, "sh"));
        line.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("STATEMESH_NO_BUILD", "1");
        try {
            return new Companion(builder.start(), log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the process that it was started for still runs. */
    boolean isRunning() {
        return process.children().anyMatch(ProcessHandle::isAlive);
    }

    /** Whether the script itself has exited. */
    boolean hasEnded() {
        return !process.isAlive();
    }

    /** To the process that it was started for. */
    void signal(String signal) {
        process.children()
                .forEach(child -> new Shell()
                        .run("kill", signal, Long.toString(child.pid()))
                        .succeeded());
    }

    /** Where it prints to. */
    public Path log() {
        return log;
    }

    /** Waits until it has done what it does last; fails unless that succeeded. */
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            assertThat(process.waitFor(STOP_SECONDS, TimeUnit.SECONDS))
                    .as("ended, log " + log)
                    .isTrue();
            assertThat(process.exitValue()).as("exit code, log " + log).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
