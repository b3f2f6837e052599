// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class FuseTest {
    @Test
    void initReplyHasTheKernelsLayout() {
        assertThat(HexFormat.of().formatHex(Fuse.init(128 << 10, Fuse.BASE_FEATURES, 64, 48, 1 << 20)))
                .isEqualTo("07000000" + "1f000000" + "00000200" + "21004000" + "4000" + "3000" + "00001000" + "01000000"
                        + "0001" + "00".repeat(34));
    }
}
