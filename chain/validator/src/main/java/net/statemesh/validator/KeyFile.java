// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import java.nio.file.Path;
import net.statemesh.evm.crypto.SigningKey;

/**
 * Reads key files.
 *
 * @deprecated use {@link net.statemesh.client.KeyFile}
 */
@Deprecated
public final class KeyFile {
    private KeyFile() {}

    public static SigningKey readOrMake(Path file) {
        return net.statemesh.client.KeyFile.readOrMake(file);
    }

    public static SigningKey read(Path file) {
        return net.statemesh.client.KeyFile.read(file);
    }
}
