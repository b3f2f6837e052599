// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.AtomicFile;
import net.statemesh.validator.node.NodeSettings;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reads a validator's keys. A missing current key is created only if nothing suggests that its path is mistyped or its
 * volume is not mounted. The next key must exist.
 */
final class ValidatorKeys {
    /** The file in the node's folder that names the key of the previous start. */
    private static final String LAST_KEY = "last-signer.txt";

    private ValidatorKeys() {}

    static @Nullable SigningKey current(ValidatorConfig config, boolean hasPassword) throws IOException {
        Path file = config.validatorKey();
        if (file == null) {
            return null;
        }
        Path last = config.folder().resolve(LAST_KEY);
        boolean isMissing = Files.notExists(file);
        if (isMissing && Files.exists(last)) {
            throw missing(
                    file,
                    "this node last started with the key "
                            + Files.readString(last).strip());
        }
        if (isMissing && hasPassword) {
            throw missing(file, KeyFile.PASSWORD_FILE_VARIABLE + " is set, and a node never creates an encrypted key");
        }
        SigningKey key = KeyFile.readOrMake(file);
        if (isMissing) {
            LoggerFactory.getLogger(ValidatorKeys.class)
                    .warn("event=validator-key-created file={} signer={}", file, key.address());
        }
        Files.createDirectories(config.folder());
        AtomicFile.replace(
                last,
                (key.address() + " in " + file.toAbsolutePath() + "\n").getBytes(StandardCharsets.UTF_8),
                AtomicFile.READABLE_BY_ALL);
        return key;
    }

    static NodeSettings.@Nullable NextKey next(ValidatorConfig config) {
        Path file = config.nextValidatorKey();
        return file == null ? null : new NodeSettings.NextKey(KeyFile.read(file), config.nextRecordBeside());
    }

    private static StateMeshException missing(Path file, String evidence) {
        return new StateMeshException(
                ChainClientErrors.BAD_KEY,
                "validatorKey is '" + file + "', which does not exist.",
                List.of(evidence),
                List.of(
                        "correct the path, or restore the key",
                        "to use a new key, create it: statemesh chain keys new " + file));
    }
}
