// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.OperatingSystem;
import net.statemesh.machine.SystemProgram;

/**
 * Reads a line from the terminal without echo. It also turns off canonical mode, in which Linux truncates a line after
 * 4,095 characters.
 */
final class HiddenLine {
    private static final int END_OF_TRANSMISSION = 4;

    private HiddenLine() {}

    static String read(InputStream terminal, int maxBytes) throws IOException {
        if (OperatingSystem.isWindows()) {
            char[] line = Objects.requireNonNull(System.console()).readPassword();
            return line == null ? "" : new String(line);
        }
        String settings = stty("-g");
        Thread restore = new Thread(() -> stty(settings));
        Runtime.getRuntime().addShutdownHook(restore);
        try {
            stty("-echo", "-icanon");
            StringBuilder line = new StringBuilder();
            for (int c = terminal.read();
                    c >= 0 && c != '\n' && c != END_OF_TRANSMISSION && line.length() < maxBytes;
                    c = terminal.read()) {
                line.append((char) c);
            }
            return line.toString();
        } finally {
            Runtime.getRuntime().removeShutdownHook(restore);
            stty(settings);
        }
    }

    private static String stty(String... arguments) {
        List<String> command =
                Stream.concat(Stream.of("stty"), Stream.of(arguments)).toList();
        try {
            SystemProgram.Result ended = SystemProgram.of(
                            new ProcessBuilder(command).redirectInput(ProcessBuilder.Redirect.INHERIT))
                    .run();
            if (ended.succeeded()) {
                return ended.output().strip();
            }
        } catch (IOException _) {
            // reported below
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new StateMeshException(
                UserErrors.CREDENTIALS,
                "The terminal cannot hide the input, because stty failed.",
                "statemesh login < FILE");
    }
}
