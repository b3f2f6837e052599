// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SshPublicKeyTest {
    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINlELJhvoj+7EBIOG6e0ky0IglNdGRbWHdvgCX11/VqJ";

    @Test
    void wholeKeyIsAcceptedWithAnyComment() {
        assertThat(SshPublicKey.isValid(KEY)).isTrue();
        assertThat(SshPublicKey.isValid(KEY + " \"laptop\": büro\r\n")).isTrue();
    }

    @Test
    void mistakeInAManifestIsNamed() {
        assertThat(SshPublicKey.mistakeIn("-----BEGIN RSA PRIVATE KEY-----\nMII")
                        .found())
                .isEqualTo("a private key");
        assertThat(SshPublicKey.mistakeIn("---- BEGIN SSH2 PUBLIC KEY ----").remedy())
                .contains("ssh-keygen -i -f");
    }

    @Test
    void keyThatIsCutOffAnywhereIsRejected() {
        assertThat(IntStream.range(0, KEY.length()).mapToObj(length -> KEY.substring(0, length)))
                .noneMatch(SshPublicKey::isValid);
    }
}
