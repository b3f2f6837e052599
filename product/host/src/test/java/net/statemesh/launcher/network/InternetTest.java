// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.statemesh.api.EdgeSettings;
import net.statemesh.launcher.folder.ZoneRecord;
import org.junit.jupiter.api.Test;

class InternetTest {
    private static final NetworkPlan PLAN = new NetworkPlan(64, 1);

    static OpenPorts ports(String domain, String router) {
        ZoneRecord zone = new ZoneRecord("z", domain, 8443, 8080, 6440, 64, "10.64.0.1:5000", List.of(), List.of());
        return OpenPorts.of(zone, EdgeSettings.from(Map.of("tcpPorts", "22000-22099")), router);
    }

    @Test
    void metadataServicesAreAmongTheDroppedRanges() {
        assertThat(Internet.rules(PLAN, ports("statemesh.localhost", "10.64.0.1"))
                        .lines())
                .anySatisfy(rule -> assertThat(rule)
                        .contains("iifname sm64 oifname != sm64", "169.254.0.0/16", "168.63.129.16", "192.0.0.0/24")
                        .endsWith(" drop"));
    }

    @Test
    void onlyNamesBelowLocalhostCloseTheZone() {
        assertThat(ports("statemesh.localhost", "10.64.0.1").isLocal()).isTrue();
        assertThat(ports("localhost", "10.64.0.1").isLocal()).isTrue();
        assertThat(ports("notlocalhost", "10.64.0.1").isLocal()).isFalse();
        assertThat(ports("localhost.example.net", "10.64.0.1").isLocal()).isFalse();
    }
}
