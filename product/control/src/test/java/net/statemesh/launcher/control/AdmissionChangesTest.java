// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import net.statemesh.evm.type.Address;
import org.junit.jupiter.api.Test;

class AdmissionChangesTest {
    @Test
    void onlyNewNodesAndNewKeysAreChecked() {
        assertThat(ChainAdmissions.changed(
                        Map.of("same", key(1), "reinstalled", key(2), "gone", key(3)),
                        Map.of("same", key(1), "reinstalled", key(4), "new", key(5))))
                .isEqualTo(Map.of("reinstalled", key(4), "new", key(5)));
    }

    private static Address key(int number) {
        return Address.ofHex("0x%040x".formatted(number));
    }
}
