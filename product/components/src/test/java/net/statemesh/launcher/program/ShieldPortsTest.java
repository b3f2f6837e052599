// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import org.junit.jupiter.api.Test;

class ShieldPortsTest {
    @Test
    void aRangeNeverCoversTheMeshOrTheGateway() {
        assertThat(inspected("21819-21841")).containsExactlyInAnyOrder(80, 443, 21_819, 21_841);
    }

    @Test
    void aRangeOmitsThePortsOfOutgoingConnections() {
        assertThat(inspected("32767-32800")).containsExactlyInAnyOrder(80, 443, 32_767);
    }

    private static Set<Integer> inspected(String udpPorts) {
        EdgeSettings edge = EdgeSettings.from(Map.of("udpPorts", udpPorts));
        return ShieldPorts.expand(
                ShieldPorts.ofRouter(new ZoneSettings("z", "example.test", 443, 80, "", "", "", edge)), 32_768, 60_999);
    }
}
