// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import net.statemesh.machine.OperatingSystem;
import org.jspecify.annotations.NullMarked;

/**
 * The environment variables and standard streams of a command, and whether each stream is a terminal.
 *
 * @param home the folder that contains {@code .statemesh}
 */
@NullMarked // Its package is declared in clients/cli.
public record Environment(
        Map<String, String> variables,
        Path home,
        InputStream in,
        PrintStream out,
        PrintStream err,
        boolean inIsTerminal,
        boolean outIsTerminal,
        boolean errIsTerminal) {

    /** Returns the environment of this process. Output is UTF-8 regardless of the locale. */
    public static Environment ofProcess() {
        Map<String, String> variables = System.getenv();
        String home = variables.getOrDefault("HOME", System.getProperty("user.home"));
        return new Environment(
                variables,
                Path.of(home),
                System.in,
                stream(FileDescriptor.out),
                stream(FileDescriptor.err),
                isTerminal(0),
                isTerminal(1),
                isTerminal(2));
    }

    /** Whether standard output may use colours (no-color.org). */
    public boolean colours() {
        return outIsTerminal && variables.getOrDefault("NO_COLOR", "").isEmpty() && movesCursor();
    }

    /** Whether progress lines on standard error can be redrawn in place. */
    public boolean redrawsProgress() {
        return errIsTerminal && movesCursor();
    }

    private boolean movesCursor() {
        // The old console of Windows prints escape sequences as text. Windows Terminal sets WT_SESSION.
        boolean isOldConsole = OperatingSystem.isWindows() && !variables.containsKey("WT_SESSION");
        return !variables.getOrDefault("TERM", isOldConsole ? "dumb" : "").equals("dumb");
    }

    private static PrintStream stream(FileDescriptor descriptor) {
        return new PrintStream(new FileOutputStream(descriptor), false, StandardCharsets.UTF_8);
    }

    /** On Linux it asks the kernel, because the JDK's console would load a line editor. */
    @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null again.
    private static boolean isTerminal(int descriptor) {
        if (!OperatingSystem.isLinux()) {
            // The JDK has a console only if both input and output are terminals.
            Console console = System.console();
            return console != null && console.isTerminal();
        }
        Path link = Path.of("/proc/self/fd/" + descriptor);
        try {
            String target = Files.readSymbolicLink(link).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException e) {
            return false; // Without /proc, plain output is the safe choice.
        }
    }
}
