// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.machine.Sha256;
import org.junit.jupiter.api.Test;

class SealedKeyTest {
    @Test
    void opensOnlyWithItsKeyAndForItsVolume() {
        SealedKey key = new SealedKey("secret", "data", new SealedKey.Holder("shop", "1", "alice"));
        byte[] recoveryKey = Sha256.of(new byte[1]);
        String sealed = key.seal(recoveryKey, "pvc-1");

        assertThat(SealedKey.open(sealed, recoveryKey, "pvc-1")).contains(key);
        assertThat(SealedKey.open(sealed, recoveryKey, "pvc-2")).isEmpty();
        assertThat(SealedKey.open(sealed, Sha256.of(recoveryKey), "pvc-1")).isEmpty();
        assertThat(List.of("", "AAAA", "not base64"))
                .allMatch(text -> SealedKey.open(text, recoveryKey, "pvc-1").isEmpty());
    }
}
