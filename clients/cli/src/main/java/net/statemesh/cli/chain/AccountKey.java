// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.evm.crypto.SigningKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: {@code --key}. Keys are read from files only: arguments can be seen by all users of a machine. */
final class AccountKey {
    private static final String FILE = "account.key";

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "File with a private key of 64 hexadecimal digits (default: the current zone's account key).")
    @Nullable
    private Path file;

    SigningKey read(Session session) {
        Path chosen = file;
        Path path = chosen == null ? session.context().zoneFolder().resolve(FILE) : chosen;
        try {
            return SigningKey.ofText(Files.readString(path));
        } catch (IOException e) {
            throw unusable(path, "" + e);
        } catch (IllegalArgumentException e) {
            throw unusable(path, "" + e.getMessage());
        }
    }

    private static StateMeshException unusable(Path path, String problem) {
        return new StateMeshException(
                ChainErrors.NO_KEY, "There is no key in '" + path + "'.", List.of(problem), List.of("--key FILE"));
    }
}
