// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.host.HostNetworks;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends packets through a gateway's rules. A veth pair takes the place of the tunnel. */
@Tag("acceptance")
class ProjectLimitsTest {
    private static final String SHOP_A = "10.32.32.2";
    private static final String SHOP_B = "10.32.33.2";
    private static final String BLOG = "10.32.32.3";
    private static final InetSocketAddress SERVER = new InetSocketAddress("203.0.113.1", 443);
    private static final int DROPPED_MILLIS = 500;

    /** A project gets two connections, and one more each minute. */
    private static final int TABLE_ENTRIES = 16;

    @AutoClose
    private final Parts parts = new Parts();

    private final NetworkNamespace gateway = parts.keep(new NetworkNamespace("share-gateway"));
    private final NetworkNamespace pods = parts.keep(new NetworkNamespace("share-pods"));

    @BeforeEach
    void startGateway() {
        NetworkNamespace.script("""
                ip -n share-gateway link add smesh-out up type veth peer name eth0 netns share-pods
                ip -n share-gateway address add 203.0.113.1 dev smesh-out
                ip -n share-pods link set eth0 up
                for pod in %s %s %s; do ip -n share-pods address add $pod dev eth0; done
                ip -n share-pods route add default dev eth0
                ip -n share-gateway route add default dev smesh-out
                """.formatted(SHOP_A, SHOP_B, BLOG));
        parts.keep(gateway.in(() -> new ServerSocket(SERVER.getPort())));
        install(TABLE_ENTRIES);
    }

    @Test
    void podsOfAProjectShareItsOpenConnections() {
        assertThat(connects(SHOP_A)).isTrue();
        assertThat(connects(SHOP_B)).isTrue();
        forget("project_rates");
        install(TABLE_ENTRIES);

        assertThat(connects(SHOP_B)).isFalse();
        assertThat(connects(BLOG)).isTrue();

        install(2 * TABLE_ENTRIES);
        assertThat(connects(SHOP_B)).isTrue();
    }

    @Test
    void rateBoundsConnectionsThatAreNoLongerCounted() {
        assertThat(connects(SHOP_A)).isTrue();
        assertThat(connects(SHOP_B)).isTrue();
        forget("project_connections");

        assertThat(connects(SHOP_A)).isFalse();
        assertThat(connects(BLOG)).isTrue();
    }

    @Test
    void unansweredDatagramsAreOneConnection() throws Exception {
        DatagramSocket server = parts.keep(gateway.in(() -> new DatagramSocket(SERVER)));
        DatagramSocket client = parts.keep(pods.in(() -> new DatagramSocket(new InetSocketAddress(SHOP_A, 0))));
        server.setSoTimeout(10_000);
        for (int i = 0; i < 10; i++) {
            client.send(new DatagramPacket(new byte[1], 1, SERVER));
            server.receive(new DatagramPacket(new byte[1], 1));
        }

        assertThat(connects(SHOP_B)).isTrue();
        assertThat(connects(SHOP_B)).isFalse();
    }

    private static void forget(String set) {
        NetworkNamespace.script("ip netns exec share-gateway nft flush set inet statemesh-egress " + set);
    }

    private void install(int tableEntries) {
        Senders senders = new Senders(
                Map.of(),
                Map.of(
                        Ipv4Range.of(SHOP_A), new Senders.Sender("shop", "a"),
                        Ipv4Range.of(SHOP_B), new Senders.Sender("shop", "b"),
                        Ipv4Range.of(BLOG), new Senders.Sender("blog", "a")),
                Map.of(),
                Map.of("shop", "first", "blog", "second"));
        GatewayPlan plan = new GatewayPlan(
                new EgressSettings(List.of(), List.of()),
                Map.of("httpsPort", "443"),
                senders,
                new HostNetworks(Set.of(Ipv4Range.of(SERVER.getHostString())), Set.of()),
                false,
                false,
                new ProjectLimits(tableEntries));
        gateway.in(() -> {
            EgressTunnel.install(ZoneAddresses.DEFAULT, Ipv4Range.of("10.32.0.1"), plan.chains());
            return true;
        });
    }

    /** The connection stays open until the test ends. */
    private boolean connects(String pod) {
        return pods.in(() -> {
            Socket socket = parts.keep(new Socket(Proxy.NO_PROXY));
            socket.bind(new InetSocketAddress(pod, 0));
            try {
                socket.connect(SERVER, DROPPED_MILLIS);
                return true;
            } catch (SocketTimeoutException _) {
                return false;
            }
        });
    }
}
