// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.PortPool;
import net.statemesh.api.route.RulesJson;
import net.statemesh.ingress.route.ApplicationRoutes;
import net.statemesh.ingress.route.Balancing;
import net.statemesh.ingress.route.Handling;
import net.statemesh.ingress.route.RouteTable;
import net.statemesh.ingress.route.Scaled;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class RouterTcpPortTest extends RoutedTest {
    private static final String GREETING = "220 ready\n";

    private final int port = FreePorts.one();
    private final String host = RouteTable.portHost(PortPool.TCP, port);
    private Backend replica;

    @BeforeEach
    void offerThePort() {
        fixture.edge(Map.of("tcpPorts", port + "-" + port));
        replica = fixture.backend(connection -> {
            connection.write(GREETING);
            connection.in.transferTo(connection.out);
        });
    }

    private ApplicationRoutes.PathClaim raw(String rules) {
        return RouterFixture.claim(
                host, "/", Handling.of(Entrypoint.Protocol.RAWTCP, null, RulesJson.read(rules)), replica.port());
    }

    private void serve(ApplicationRoutes.PathClaim... claims) {
        fixture.serve(claims);
        awaitListeners();
    }

    /** Netty registers a listener in one task, which submits another that binds it. */
    private void awaitListeners() {
        fixture.router().settle();
        fixture.router().settle();
    }

    private byte[] exchange(String sent) throws IOException {
        try (RawClient client = RawClient.plain(port)) {
            client.send(sent).socket.shutdownOutput();
            return client.in.readAllBytes();
        }
    }

    private byte[] bytesBeforeTheEnd() throws IOException {
        try {
            return exchange("");
        } catch (SocketException reset) {
            assertThat(reset).isNotInstanceOf(ConnectException.class);
            return new byte[0];
        }
    }

    /** The greeting must not wait for bytes from the client (traefik#7730). */
    @Test
    void serverSendsFirstAndItsBytesAreMetered() throws IOException {
        serve(raw("{}"));
        assertThat(fixture.router().takeDeliveredBytes()).isEmpty();

        try (RawClient client = RawClient.plain(port)) {
            assertThat(client.in.readNBytes(GREETING.length())).asString().isEqualTo(GREETING);
            client.send("QUIT").socket.shutdownOutput();
            assertThat(client.in.readAllBytes()).asString().isEqualTo("QUIT");
        }
        assertThat(fixture.router().takeDeliveredBytes().values()).containsExactly(GREETING.length() + 4L);
    }

    @Test
    void portOpensOnEachHttpsAddressAndOnNoOther(@TempDir Path own) throws IOException {
        try (RouterFixture two = RouterFixture.alsoListeningAt(own, "127.0.0.2")) {
            two.edge(Map.of("tcpPorts", port + "-" + port));
            two.serve(raw("{}"));
            two.router().settle();
            two.router().settle();

            for (String address : List.of("127.0.0.1", "127.0.0.2")) {
                try (Socket client = new Socket(address, port)) {
                    assertThat(client.getInputStream().readNBytes(GREETING.length()))
                            .asString()
                            .isEqualTo(GREETING);
                }
            }
            assertThatThrownBy(() -> new Socket("127.0.0.3", port).close()).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void aFailureIsAResetAndNotAnEmptyResponse() {
        serve(RouterFixture.claim(
                host, "/", Handling.of(Entrypoint.Protocol.RAWTCP, null, RulesJson.read("{}")), FreePorts.one()));

        assertThatThrownBy(() -> exchange(""))
                .isInstanceOf(SocketException.class)
                .isNotInstanceOf(ConnectException.class);
    }

    @Test
    void rulesApplyToTheClientThatALoadBalancerNames() throws IOException {
        fixture.edge(Map.of("tcpPorts", port + "-" + port, "proxyFrom", "127.0.0.1"));
        serve(raw("{allowFrom: ['192.0.2.1'], limits: {perMinute: 1}}"));

        assertThat(exchange("PROXY TCP4 192.0.2.2 192.0.2.9 1 25\r\n")).isEmpty();
        assertThat(exchange("PROXY TCP4 192.0.2.1 192.0.2.9 1 25\r\nhi"))
                .asString()
                .isEqualTo(GREETING + "hi");
        assertThat(exchange("PROXY TCP4 192.0.2.1 192.0.2.9 1 25\r\n")).isEmpty();
        assertThat(fixture.refusals())
                .containsOnlyKeys("192.0.2.2: not in allowFrom", "192.0.2.1: over limits.perMinute");
    }

    @Test
    void portDoesNotBypassTheGuardOfAnHttpPath() throws IOException {
        for (String guard :
                List.of("{allowFrom: ['192.0.2.1']}", "{basicAuth: ['ann:$2y$05$" + "a".repeat(53) + "']}")) {
            Handling guarded = Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read(guard));
            serve(raw("{}"), RouterFixture.claim(RouterFixture.SHOP, "/admin", guarded, replica.port()));

            assertThat(bytesBeforeTheEnd()).isEmpty();
        }
        assertThat(replica.connections).hasValue(0);
    }

    @Test
    void connectionWaitsForAnApplicationThatScaledToZero() throws IOException {
        serve(sleeper());
        try (RawClient client = RawClient.plain(port)) {
            client.send("early").socket.shutdownOutput();
            fixture.awaitHeld(1);
            serve(sleeper(replica.port()));

            assertThat(client.in.readAllBytes()).asString().isEqualTo(GREETING + "early");
        }
    }

    private ApplicationRoutes.PathClaim sleeper(int... replicas) {
        return new ApplicationRoutes.PathClaim(
                host,
                "/",
                false,
                80,
                Balancing.ROUND_ROBIN,
                RouterFixture.endpoints(replicas),
                new Scaled("default/shop", true),
                raw("{}").handling());
    }

    @Test
    void portOpensOnceItIsFreeSurvivesARestartAndClosesWithItsRoute() throws IOException {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            serve(raw("{}"));
        }
        fixture.pass(1);
        awaitListeners();
        assertThat(exchange("")).asString().isEqualTo(GREETING);

        fixture.restart(() -> {});
        awaitListeners();
        assertThat(exchange("")).asString().isEqualTo(GREETING);

        serve();
        assertThatThrownBy(() -> exchange("")).hasRootCauseInstanceOf(ConnectException.class);
    }
}
