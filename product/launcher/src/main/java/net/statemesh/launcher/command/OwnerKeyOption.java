// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.KeyPassword;
import net.statemesh.evm.crypto.SigningKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Mixin: the key of the account that pays a node's bond in an open zone. */
final class OwnerKeyOption {
    @Option(
            names = "--owner-key",
            paramLabel = "FILE",
            description =
                    "Keystore or unencrypted key that pays the bond in an open zone, and gets it back. It is not stored (default: the operator key).")
    private @Nullable Path file;

    @Mixin
    private final KeyPassword password = new KeyPassword();

    Optional<SigningKey> unlock(Session session, CommandSpec command) {
        if (file == null) {
            InapplicableOptions.reject(command, "a command without --owner-key FILE", "--password-file");
            return Optional.empty();
        }
        return Optional.of(password.unlock(session, file));
    }
}
