// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.KeyFile;
import net.statemesh.contracts.StakeCalls;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code chain keys}. None of these commands prints a private key. */
final class KeyCommands {
    private KeyCommands() {}

    private static ObjectNode document(Path file, Address address) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("file", file.toString())
                .put("address", address.toString());
    }

    static final class New extends ResultCommand {
        @Parameters(index = "0", paramLabel = "FILE", description = "File to create.")
        private Path file = Path.of("");

        @Option(
                names = "--unencrypted",
                description = "Store the key without a password, protected only by its file mode.")
        private boolean unencrypted;

        @Mixin
        private final KeyPassword password = new KeyPassword();

        New(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            if (unencrypted && password.isSet()) {
                throw new StateMeshException(
                        ChainErrors.BAD_VALUE,
                        "--unencrypted and --password-file exclude each other.",
                        "leave out one of them");
            }
            SigningKey key = KeyFile.generate();
            KeyFile.create(file, key, unencrypted ? Optional.empty() : Optional.of(password.choose(session, file)));
            session.console().done("created " + file + "; keep a backup, because a lost key cannot be recovered");
            return report(document(file, key.address()), key.address().toString());
        }
    }

    static final class Show extends ResultCommand {
        @Parameters(index = "0", paramLabel = "FILE", description = "Keystore or unencrypted key.")
        private Path file = Path.of("");

        @Mixin
        private final KeyPassword password = new KeyPassword();

        Show(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Address address = password.address(session, file);
            return report(document(file, address), address.toString());
        }
    }

    static final class Encrypt extends ResultCommand {
        @Parameters(index = "0", paramLabel = "FILE", description = "Keystore or unencrypted key.")
        private Path file = Path.of("");

        @Parameters(index = "1", paramLabel = "NEW_FILE", description = "Keystore to create.")
        private Path target = Path.of("");

        @Mixin
        private final KeyPassword password = new KeyPassword();

        Encrypt(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            SigningKey key = password.unlock(session, file);
            KeyFile.create(target, key, Optional.of(password.choose(session, target)));
            session.console().done("created " + target + "; delete " + file + " when you no longer need it");
            return report(document(target, key.address()), key.address().toString());
        }
    }

    static final class Prove extends ResultCommand {
        @Parameters(index = "0", paramLabel = "FILE", description = "The validator's signer key.")
        private Path file = Path.of("");

        @Option(
                names = "--owner",
                required = true,
                paramLabel = "ADDRESS",
                description = "Account that will stake for this signer.")
        private String owner = "";

        @Mixin
        private final KeyPassword password = new KeyPassword();

        @Mixin
        private final ChainOption chain = new ChainOption();

        Prove(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Address account = ShowAccount.parse(owner);
            long chainId = chain.client(session).number("eth_chainId").longValue();
            SigningKey signer = password.unlock(session, file);
            String proof = StakeCalls.possessionProof(chainId, account, signer).toString();
            session.console()
                    .progress("The owner passes this proof to: statemesh chain stake AMOUNT --signer "
                            + signer.address() + " --proof PROOF");
            return report(document(file, signer.address()).put("proof", proof), proof);
        }
    }
}
