// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class InviterTest {
    @Test
    void labelsSatisfyTheZonesSelector() {
        assertThat(Inviter.labelsSatisfying("zone=prod,zone,ssd,!old,tier!=db"))
                .isEqualTo(Map.of("zone", "prod", "ssd", ""));
        assertThat(Inviter.labelsSatisfying("")).isEmpty();
    }
}
