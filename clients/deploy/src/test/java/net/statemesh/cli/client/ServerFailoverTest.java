// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerFailoverTest {
    @Test
    void nextAddressIsUsedAndStillVerifiedAgainstTheName() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 4, InetAddress.ofLiteral("127.0.0.3"))) {
            Kubeconfig who = new Kubeconfig(
                    URI.create("https://api.z.example.test:" + server.getLocalPort()),
                    "alice",
                    null,
                    null,
                    null,
                    "token");

            Kubeconfig next = ServerFailover.among(who, List.of("127.0.0.2", "127.0.0.3"));

            assertThat(next.server()).hasHost("127.0.0.3").hasPort(server.getLocalPort());
            assertThat(next.route()).isEqualTo(new Kubeconfig.Route(true, "api.z.example.test", null));
            assertThat(ServerFailover.among(who, List.of("127.0.0.3", "127.0.0.2")))
                    .isSameAs(who);
        }
    }
}
