// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Environment;
import net.statemesh.launcher.backup.ZoneBackupErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The passphrase of a zone backup. It is never an argument, because every user of the machine can read arguments. */
final class PassphraseOption {
    /** Not the variable of volume backups: the owners of a project can read that passphrase. */
    static final String VARIABLE = "STATEMESH_ZONE_PASSPHRASE";

    private static final int MIN_CHARACTERS = 12;
    private static final int MAX_BYTES = 1024;
    private static final Pattern INVISIBLE = Pattern.compile("^\\h|\\h$|[\\u00A0\\p{Cc}]");

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description =
                    "Read the passphrase from the first line of FILE, or from standard input for '-' (default: the environment variable "
                            + VARIABLE + ", or a prompt).")
    private @Nullable Path file;

    /** For a new backup: a prompt asks twice, and a short passphrase is refused. */
    String chosen(Environment environment) {
        String passphrase = given(environment).orElseGet(() -> {
            String first = prompt(environment, "Passphrase for the backup: ");
            if (!first.equals(prompt(environment, "Repeat the passphrase: "))) {
                throw refused("the two passphrases differ.");
            }
            return first;
        });
        if (passphrase.codePointCount(0, passphrase.length()) < MIN_CHARACTERS) {
            throw refused("the passphrase is too short: it needs at least " + MIN_CHARACTERS + " characters.");
        }
        return passphrase;
    }

    /** For an existing backup. */
    String known(Environment environment) {
        String passphrase = given(environment).orElseGet(() -> prompt(environment, "Passphrase of the backup: "));
        if (passphrase.isEmpty()) {
            throw refused("the passphrase is empty.");
        }
        return passphrase;
    }

    private Optional<String> given(Environment environment) {
        Path source = file;
        if (source == null) {
            return Optional.ofNullable(environment.variables().get(VARIABLE));
        }
        try (InputStream in = source.toString().equals("-") ? environment.in() : Files.newInputStream(source)) {
            // a decoder reports bytes that are not UTF-8; replacing them would weaken the passphrase unnoticed
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw refused("--passphrase-file " + source + " has more than " + MAX_BYTES + " bytes.");
            }
            boolean hasUtf16Mark = bytes.length > 1 && (bytes[0] & bytes[1] & 0xfe) == 0xfe;
            String text = (hasUtf16Mark ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            String passphrase =
                    text.replaceFirst("^\uFEFF", "").lines().findFirst().orElse("");
            // Existing backups depend on such a character, so it cannot be dropped.
            if (INVISIBLE.matcher(passphrase).find()) {
                environment
                        .err()
                        .println(
                                "warning: the passphrase in " + source
                                        + " has a space at its start or end, a no-break space or a control character, which is part of it.");
            }
            return Optional.of(passphrase);
        } catch (IOException e) {
            throw refused("--passphrase-file " + source + " cannot be read as UTF-8 or UTF-16 text: " + e + ".");
        }
    }

    private static String prompt(Environment environment, String question) {
        Console terminal = environment.inIsTerminal() ? System.console() : null;
        char[] typed = terminal == null ? null : terminal.readPassword("%s", question);
        if (typed == null) {
            throw refused("no passphrase was given, and there is no terminal to ask for one.");
        }
        return new String(typed);
    }

    private static StateMeshException refused(String sentence) {
        return new StateMeshException(
                ZoneBackupErrors.BAD_PASSPHRASE,
                sentence,
                "put it in a file: --passphrase-file FILE",
                "or set " + VARIABLE + "; sudo passes it on only with --preserve-env=" + VARIABLE);
    }
}
