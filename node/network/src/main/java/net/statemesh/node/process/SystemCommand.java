// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.process;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.SystemProgram;

/** Runs a short command, such as {@code ip} or {@code mount}, with a timeout. */
public final class SystemCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_OUTPUT_BYTES = 4_096;
    private static final Duration BULK_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_BULK_BYTES = 64 << 20;

    private SystemCommand() {}

    /** Runs the command. A failure throws an exception with {@code code} and the command's output. */
    public static void run(ErrorCode code, List<String> command) {
        run(code, command, "");
    }

    public static void run(ErrorCode code, List<String> command, String input) {
        execute(code, command, SystemProgram.of(command).input(input).keep(MAX_OUTPUT_BYTES), TIMEOUT);
    }

    /** Returns the standard output of a command that may read or write the rules of a whole zone. */
    public static String output(ErrorCode code, List<String> command, String input) {
        SystemProgram program = SystemProgram.of(new ProcessBuilder(command));
        return execute(code, command, program.input(input).keep(MAX_BULK_BYTES), BULK_TIMEOUT);
    }

    private static String execute(ErrorCode code, List<String> command, SystemProgram program, Duration timeout) {
        try {
            SystemProgram.Result ended = program.limit(timeout).run();
            if (ended.late()) {
                throw failed(code, command, "did not finish within " + timeout.toSeconds() + " s");
            }
            if (!ended.succeeded()) {
                throw failed(code, command, (ended.errors().isBlank() ? ended.output() : ended.errors()).strip());
            }
            return ended.output();
        } catch (IOException e) {
            throw failed(code, command, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(code, command, "interrupted");
        }
    }

    private static StateMeshException failed(ErrorCode code, List<String> command, String why) {
        return new StateMeshException(
                code, "'" + String.join(" ", command) + "' failed: " + why, List.of(why), List.of());
    }
}
