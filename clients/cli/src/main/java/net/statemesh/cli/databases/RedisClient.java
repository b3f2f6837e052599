// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.cli.Environment;

/**
 * Runs redis-cli in a database's pod. redis-cli exits with 0 whenever it reads its commands from standard input, so
 * this class finds the errors in its output.
 */
final class RedisClient {
    /** The agent keeps a valid password in this file. */
    private static final String SCRIPT = "REDISCLI_AUTH=$(cat /tmp/database/password) exec redis-cli -e \"$@\"";

    /** Other arguments can be a command, or select an output that {@link RedisReplies} cannot read. */
    private static final Pattern KNOWN_OPTIONS =
            Pattern.compile("(?:-n \\d+ )?(?:--raw |(?<quoted>--(?:csv|json|no-raw) ))?(?:-n \\d+ )?");

    interface Runner {
        /** Returns the command's exit code. */
        int run(Environment streams, List<String> command) throws IOException;
    }

    private RedisClient() {}

    static List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh"));
        command.addAll(arguments);
        return command;
    }

    /** Runs the client without a terminal, and returns 1 if a command or the connection has failed. */
    static int runScript(Environment environment, List<String> arguments, Runner runner) throws IOException {
        List<String> command = command(arguments);
        Matcher options = KNOWN_OPTIONS.matcher(
                arguments.stream().map(argument -> argument + " ").collect(Collectors.joining()));
        if (!options.matches()) {
            return runner.run(environment, command);
        }
        boolean wantsRaw = options.group("quoted") == null;
        if (wantsRaw) {
            // In raw output, an error cannot be told from a value with the same text.
            command.add("--csv");
        }
        RedisReplies replies = new RedisReplies(environment.out(), wantsRaw);
        ErrorOutput errors = new ErrorOutput(environment.err());
        int exitCode = runner.run(
                new Environment(
                        environment.variables(),
                        environment.home(),
                        environment.in(),
                        new PrintStream(replies, false, StandardCharsets.UTF_8),
                        new PrintStream(errors, false, StandardCharsets.UTF_8),
                        environment.inIsTerminal(),
                        environment.outIsTerminal(),
                        environment.errIsTerminal()),
                command);
        replies.finish();
        return exitCode == 0 && (replies.hasError() || errors.isUsed) ? 1 : exitCode;
    }

    /** redis-cli reports a failed connection or login only on standard error. */
    private static final class ErrorOutput extends FilterOutputStream {
        private volatile boolean isUsed;

        ErrorOutput(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int value) throws IOException {
            out.write(value);
            isUsed = true;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            if (length > 0) {
                isUsed = true;
            }
        }
    }
}
