// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    @Test
    void canBeListenedOnTogether() throws IOException {
        List<Integer> ports = FreePorts.several(3);
        assertThat(ports).hasSize(3).doesNotHaveDuplicates();
        try (ServerSocket a = new ServerSocket(ports.get(0));
                ServerSocket b = new ServerSocket(ports.get(1));
                ServerSocket c = new ServerSocket(ports.get(2))) {
            assertThat(List.of(a.getLocalPort(), b.getLocalPort(), c.getLocalPort()))
                    .doesNotContain(FreePorts.one());
        }
    }

    /** The kernel once gave such a port to an outgoing connection, and a zone's router could then not start. */
    @Test
    void portsAreBelowThoseOfOutgoingConnections() {
        assertThat(FreePorts.several(200)).allMatch(port -> port > 1024 && port < 32_768);
    }
}
