// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import java.io.Console;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: {@code --password-file}. A password is never an argument, because every user of the machine can read arguments. */
public final class KeyPassword {
    private static final int MIN_CHARACTERS = 12;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the keystore's password from the first line of FILE (default: the file in $"
                    + KeyFile.PASSWORD_FILE_VARIABLE + ", or a prompt).")
    private @Nullable Path file;

    /** Cached for all keys of the command, because the file may be a pipe. */
    private @Nullable String fromFile;

    public SigningKey unlock(Session session, Path key) {
        return KeyFile.read(
                key, () -> existing(session, key), session.environment().err()::println);
    }

    Address address(Session session, Path key) {
        return KeyFile.address(
                key, () -> existing(session, key), session.environment().err()::println);
    }

    /** For a new keystore, a prompt asks twice and a short password is refused. */
    String choose(Session session, Path key) {
        String password = given(session).orElseGet(() -> {
            String first = prompt(session, "New password for " + key + ": ");
            if (!first.equals(prompt(session, "Repeat the password: "))) {
                throw refused("The two passwords differ.");
            }
            return first;
        });
        if (password.codePointCount(0, password.length()) < MIN_CHARACTERS) {
            throw refused("The password is too short: it needs at least " + MIN_CHARACTERS + " characters.");
        }
        return password;
    }

    boolean isSet() {
        return file != null;
    }

    private String existing(Session session, Path key) {
        return given(session).orElseGet(() -> prompt(session, "Password of " + key + ": "));
    }

    private Optional<String> given(Session session) {
        String variable = session.environment().variables().getOrDefault(KeyFile.PASSWORD_FILE_VARIABLE, "");
        if (fromFile == null && (file != null || !variable.isEmpty())) {
            fromFile =
                    KeyFile.passwordIn(file == null ? Path.of(variable) : file).get();
        }
        return Optional.ofNullable(fromFile);
    }

    private static String prompt(Session session, String question) {
        Console terminal = session.environment().inIsTerminal() ? System.console() : null;
        char[] typed = terminal == null ? null : terminal.readPassword("%s", question);
        if (typed == null) {
            throw refused("No password was given, and there is no terminal to ask for one.");
        }
        return new String(typed);
    }

    private static StateMeshException refused(String sentence) {
        return new StateMeshException(
                ChainErrors.BAD_PASSWORD, sentence, "put the password in a file: --password-file FILE");
    }
}
