// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import org.junit.jupiter.api.Test;

class RouterProbesTest {
    @Test
    void routerThatIsDownIsOmittedUnlessAllAre() throws IOException {
        List<String> machines = List.of("127.0.0.2", "127.0.0.3");
        RouterProbes probes = new RouterProbes();
        ZoneSettings zone;
        try (ServerSocket router = new ServerSocket(0, 4, InetAddress.ofLiteral("127.0.0.3"))) {
            zone = new ZoneSettings(
                    "z",
                    "example.test",
                    router.getLocalPort(),
                    80,
                    "",
                    "",
                    "",
                    EdgeSettings.from(Map.of("dnsPort", "53", "addresses", String.join(",", machines))));
            probes.probe(zone, machines);
            assertThat(probes.reachable(machines)).containsExactly("127.0.0.3");
        }
        probes.probe(zone, machines);
        assertThat(probes.reachable(machines)).isEqualTo(machines);
    }
}
