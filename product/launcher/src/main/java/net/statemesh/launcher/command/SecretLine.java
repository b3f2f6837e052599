// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.yaml.Encodings;
import net.statemesh.launcher.LauncherErrors;
import org.jspecify.annotations.Nullable;

/** Reads a secret from a file, because every user of the machine can read arguments. */
final class SecretLine {
    private static final int MAX_BYTES = 4096;

    private SecretLine() {}

    /** Returns the only line of the file, or of standard input for '-'. It is empty without a file. */
    static String read(Session session, String option, @Nullable Path file) {
        if (file == null) {
            return "";
        }
        try (InputStream in =
                file.toString().equals("-") ? session.environment().in() : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            List<String> lines = Encodings.text(bytes)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            if (bytes.length > MAX_BYTES || lines.size() != 1) {
                throw refused(option, "is empty or too long");
            }
            return lines.getFirst();
        } catch (NoSuchFileException _) {
            throw refused(option, "does not exist");
        } catch (IOException e) {
            throw refused(option, "cannot be read (" + e.getClass().getSimpleName() + ")");
        }
    }

    /** The name is left out, because it is the secret if the user has passed that instead of a file. */
    private static StateMeshException refused(String option, String problem) {
        return new StateMeshException(
                LauncherErrors.BAD_OPTION,
                "The file of " + option + " " + problem + ".",
                List.of("accepted: a file with one line of up to " + MAX_BYTES
                        + " bytes of UTF-8 or UTF-16, or - for standard input"),
                List.of());
    }
}
