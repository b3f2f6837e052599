// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ValidatorKeysTest {
    @TempDir
    Path folder;

    private ValidatorConfig config(String key) {
        return new ValidatorConfig(
                folder.resolve("node"),
                folder.resolve("network.json"),
                folder.resolve(key),
                null,
                null,
                List.of(),
                null,
                null,
                null,
                0,
                0,
                0);
    }

    @Test
    void firstKeyIsCreatedAndALaterTypoIsRefused() throws IOException {
        Address signer = ValidatorKeys.current(config("signer.key"), false).address();

        assertThatExceptionOfType(StateMeshException.class)
                .isThrownBy(() -> ValidatorKeys.current(config("singer.key"), false))
                .satisfies(
                        refusal -> assertThat(refusal.evidence().getFirst()).contains(signer.toString(), "signer.key"));
        assertThat(folder.resolve("singer.key")).doesNotExist();
        assertThat(ValidatorKeys.current(config("signer.key"), false).address()).isEqualTo(signer);
    }

    @Test
    void missingKeystoreIsNotReplacedByAnUnencryptedKey() {
        assertThatThrownBy(() -> ValidatorKeys.current(config("signer.key"), true))
                .hasMessageContaining("does not exist");
        assertThat(folder).isEmptyDirectory();
    }
}
