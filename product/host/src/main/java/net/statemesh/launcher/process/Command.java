// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.process;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.machine.SystemProgram;

/** A command of the operating system, run to its end. */
public final class Command {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int EVIDENCE_LINES = 12;

    private Command() {}

    /**
     * What came out.
     *
     * @param output standard output and error, together, the last mebibyte
     */
    public record Result(int exitCode, String output) {
        public boolean succeeded() {
            return exitCode == 0;
        }
    }

    /** Runs it and gives back its output; {@link LauncherErrors#COMMAND_FAILED} unless it exits with 0. */
    public static String run(List<String> command) {
        return run(command, "");
    }

    /** The same with {@code input} on its standard input. */
    public static String run(List<String> command, String input) {
        return run(command, input, TIMEOUT);
    }

    /** The same, for a command that may take longer than the usual two minutes. */
    public static String run(List<String> command, String input, Duration timeout) {
        Result result = attempt(command, input, timeout);
        if (!result.succeeded()) {
            throw failure(command, "exit code " + result.exitCode(), result.output());
        }
        return result.output();
    }

    public static Result attempt(List<String> command) {
        return attempt(command, TIMEOUT);
    }

    /** Ends it when it runs for longer than {@code timeout}. */
    public static Result attempt(List<String> command, Duration timeout) {
        return attempt(command, "", timeout);
    }

    private static Result attempt(List<String> command, String input, Duration timeout) {
        try {
            SystemProgram.Result ended =
                    SystemProgram.of(command).input(input).limit(timeout).run();
            return new Result(ended.exitCode(), ended.output());
        } catch (IOException e) {
            return new Result(127, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(command, "interrupted", "");
        }
    }

    private static StateMeshException failure(List<String> command, String how, String output) {
        List<String> lines = output.lines().toList();
        return new StateMeshException(
                LauncherErrors.COMMAND_FAILED,
                "the command " + String.join(" ", command) + " failed: " + how + ".",
                lines.subList(Math.max(0, lines.size() - EVIDENCE_LINES), lines.size()),
                List.of("statemesh doctor"));
    }
}
