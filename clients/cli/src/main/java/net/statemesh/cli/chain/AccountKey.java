// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Mixin for {@code --key}. Keys are read only from files, because all users of a machine can see arguments. Each call
 * reads the file again and may prompt.
 */
public final class AccountKey {
    private static final String FILE = "account.key";

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description =
                    "Ethereum keystore, or file with an unencrypted private key (default: the current zone's account key).")
    @Nullable
    private Path file;

    @Mixin
    final KeyPassword password = new KeyPassword();

    public SigningKey read(Session session) {
        return open(session, password::unlock);
    }

    /** Reads {@code otherwise} if the user has named neither a key nor a zone folder. */
    public SigningKey read(Session session, Optional<Path> otherwise) {
        return otherwise
                .filter(_ -> file == null && session.context().data().isEmpty())
                .map(key -> password.unlock(session, key))
                .orElseGet(() -> read(session));
    }

    public boolean isNamed() {
        return file != null;
    }

    public Address address(Session session) {
        return open(session, password::address);
    }

    private <T> T open(Session session, BiFunction<Session, Path, T> reader) {
        if (file == null && session.context().data().isEmpty()) {
            throw new StateMeshException(
                    ChainErrors.NO_KEY, "No key was given.", "--key FILE", "create one: statemesh chain keys new FILE");
        }
        try {
            return reader.apply(
                    session, file == null ? session.context().zoneFolder().resolve(FILE) : file);
        } catch (StateMeshException e) {
            throw e.code().equals(ChainClientErrors.BAD_KEY)
                    ? new StateMeshException(
                            ChainErrors.NO_KEY,
                            e.sentence(),
                            e.evidence(),
                            e.next().isEmpty() ? List.of("--key FILE") : e.next(),
                            e)
                    : e;
        }
    }
}
