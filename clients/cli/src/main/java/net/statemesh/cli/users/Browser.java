// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import net.statemesh.cli.Environment;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.machine.AtomicFile;
import picocli.CommandLine.Option;

/** Mixin: opens a page in the user's browser, if a person runs the command on a desktop. */
final class Browser {
    @Option(names = "--no-browser", description = "Only print the link.")
    private boolean disabled;

    /** The link goes through a private file, because other users can read a program's arguments. A failure leaves the printed link. */
    void open(Session session, String url) {
        Environment environment = session.environment();
        Optional<String> opener = opener(environment.variables());
        if (disabled || !environment.outIsTerminal() || opener.isEmpty()) {
            return;
        }
        Path page = ZoneContext.fileIn(environment.home()).resolveSibling("open.html");
        String html = "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url="
                + url.replaceAll("[^\\w:/.#?=-]", "") + "\">\n";
        try {
            AtomicFile.write(page, html.getBytes(UTF_8), AtomicFile.OWNER_ONLY);
            new ProcessBuilder(opener.get(), page.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException _) {
            session.console().progress("  No browser could be started. Open the link yourself.");
        }
    }

    private static Optional<String> opener(Map<String, String> variables) {
        String system = System.getProperty("os.name", "");
        if (system.startsWith("Mac")) {
            return Optional.of("open");
        }
        if (system.startsWith("Windows")) {
            return Optional.of("explorer.exe");
        }
        return Optional.of("xdg-open")
                .filter(_ -> variables.containsKey("DISPLAY") || variables.containsKey("WAYLAND_DISPLAY"));
    }
}
