// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static net.statemesh.node.service.EgressLab.SERVER;
import static net.statemesh.node.service.NodeFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.daemon.Daemon;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.lab.Lab;
import net.statemesh.mesh.lab.Machine;
import net.statemesh.mesh.lab.Member;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** One capture of the node's uplink covers all steps and faults. */
@Tag("acceptance")
class EgressTrafficTest {
    private static final String FIXED = "198.51.100.200";
    private static final int PORT = 8080;
    private static final int SHOP_PORT = 8081;
    private static final int BULK_PORT = 8082;
    private static final int BULK_BYTES = 2 << 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final Parts parts = new Parts();
    private final Set<String> shopSources = ConcurrentHashMap.newKeySet();
    private final Set<String> dnsSources = ConcurrentHashMap.newKeySet();
    private EgressLab lab;
    private Machine node;
    private List<String> gatewayAddresses;
    private NetworkNamespace plain;
    private NetworkNamespace shop;

    @Test
    void podsNeverUseTheAddressOfTheirNode() throws Exception {
        try (parts) {
            lab = parts.keep(new EgressLab(parts.keep(new Lab(folder, 1500)), folder));
            node = lab.node.machine();
            gatewayAddresses = lab.gateways.stream().map(Member::outerAddress).toList();
            startServers();
            Path capture = folder.resolve("uplink");
            node.spawn(
                    "tcpdump -Z root -lnqt --immediate-mode -i wan -Q out 'ip and not (portrange 21820-21826 and (dst %s or dst %s))'"
                            .formatted(gatewayAddresses.toArray()),
                    capture);
            soon().until(() ->
                    Files.exists(capture) && Files.readString(capture).contains("listening on") && lab.nodeIsReady());

            nothingLeavesWithoutAGateway();
            ConfigMap settings = lab.enable();
            gatewaysForwardAndCount();
            gatewaysEnforceTheirOwnLimits();
            fixedAddressWaitsForItsHolder();
            stoppedNodeServiceLeaksNothing();
            Member survivor = fixedAddressSurvivesAFailover();

            // The node's own packet shows that the capture works, and has reached this point.
            assertThat(node.reaches(SERVER)).isTrue();
            soon().until(() -> Files.readString(capture).contains("echo request"));
            assertThat(Files.readAllLines(capture))
                    .filteredOn(line -> line.startsWith("IP "))
                    .filteredOn(line ->
                            gatewayAddresses.stream().noneMatch(gateway -> line.contains("> " + gateway + ": ")))
                    .singleElement()
                    .asString()
                    .contains("echo request");

            fixedAddressAlsoAppliesOnADirectNode();
            lab.api.client.resource(settings).delete();
            lab.project("shop", Map.of());
            for (Machine machine : List.of(node, survivor.machine())) {
                soon().untilAsserted(() -> assertThat(
                                machine.sh("nft list tables; ip link; ip rule; ip route show table all"))
                        .doesNotContain("egress", "smesh-out", "proto 219"));
            }
            assertThat(survivor.machine().sh("cat /proc/sys/net/ipv4/conf/wan/forwarding"))
                    .isEqualTo("0");
            assertThat(shopSources).containsExactly(FIXED);
        }
    }

    private void nothingLeavesWithoutAGateway() throws Exception {
        plain = lab.pod("default", "plain");
        assertThat(connects(plain, SERVER, PORT)).isFalse();
        assertThat(lookUp(plain)).isEqualTo(Rcode.SERVFAIL);
        assertThat(lab.gateways.getFirst().machine().sh("nft list tables; ip link"))
                .doesNotContain("egress", "smesh-out");
        soon().untilAsserted(() -> assertThat(lab.api
                        .client
                        .v1()
                        .events()
                        .inNamespace("default")
                        .list()
                        .getItems())
                .anyMatch(event -> event.getMessage().contains("no gateway responds")));
    }

    private void gatewaysForwardAndCount() throws Exception {
        assertThat(awaitSource(plain, PORT)).isIn(gatewayAddresses);
        assertThat(lookUp(plain)).isEqualTo(Rcode.NOERROR);
        assertThat(dnsSources).isNotEmpty().isSubsetOf(gatewayAddresses);
        exchangeBulk(plain);
        soon().ignoreExceptions().untilAsserted(() -> {
            long bytes = 0;
            for (Member gateway : lab.gateways) {
                bytes += Json.treeOrMissing(
                                gateway.machine().sh("socat -u TCP:127.0.0.1:" + EgressProcess.COUNTS_PORT + " -"))
                        .path("default/plain")
                        .asLong();
            }
            assertThat(bytes).isBetween((long) BULK_BYTES, 2L * BULK_BYTES);
        });

        // These replies expire on the node, which must not report that to the server.
        lab.internet.sh(
                "nft 'add table ip ttl; add chain ip ttl out { type filter hook output priority 0; }; add rule ip ttl out tcp sport 587 ip ttl set 2'");
        assertThat(connects(plain, SERVER, 587)).isFalse();
        soon().until(() ->
                node.sh("nft list chain inet statemesh-egress errors").matches("(?s).*packets [1-9].*"));
    }

    private void gatewaysEnforceTheirOwnLimits() throws Exception {
        String address = awaitSource(plain, PORT);
        Member gateway = lab.gateways.get(gatewayAddresses.indexOf(address));
        parts.keep(Sockets.serve(lab.network(gateway.machine()), 443));
        soon().until(() -> connects(plain, address, 443));
        assertThat(connects(plain, address, EgressProcess.COUNTS_PORT)).isFalse();
        assertThat(connects(plain, SERVER, 25)).isFalse();
        assertThat(connects(plain, EgressLab.DENIED, PORT)).isFalse();
        assertThat(connects(plain, "198.51.100.1", PORT)).isFalse();

        lab.api
                .client
                .resource("apiVersion: v1\nkind: Node\nmetadata: {name: node-2}\nspec: {podCIDR: 10.32.33.0/24}")
                .create();
        lab.api.create("""
                apiVersion: v1
                kind: Pod
                metadata: {name: remote}
                spec: {nodeName: node-2, automountServiceAccountToken: false, containers: [{name: main, image: none}]}
                """);
        lab.api
                .client
                .pods()
                .inNamespace("default")
                .withName("remote")
                .editStatus(pod -> pod.edit()
                        .editOrNewStatus()
                        .withPodIP("10.32.33.2")
                        .endStatus()
                        .build());
        soon().until(() ->
                gateway.machine().sh("nft list table inet statemesh-egress").contains("10.32.33.2"));
        String own = lab.api
                .client
                .pods()
                .inNamespace("default")
                .withName("plain")
                .get()
                .getStatus()
                .getPodIP();
        try (DatagramSocket server = lab.network(lab.internet).in(() -> new DatagramSocket(PORT));
                DatagramSocket sender = lab.network(node).in(DatagramSocket::new)) {
            sender.connect(new InetSocketAddress(gateway.address(), 21_837));
            sender.send(wrapped("10.32.33.2", SERVER, "the pod of another node"));
            sender.send(wrapped("10.32.32.99", SERVER, "no pod"));
            sender.send(wrapped(own, EgressLab.PRIVATE, "a private network"));
            sender.send(wrapped(own, SERVER, "valid"));
            assertThat(receive(server)).asString(StandardCharsets.UTF_8).isEqualTo("valid");
        }
    }

    private void fixedAddressWaitsForItsHolder() throws Exception {
        lab.project("shop", Map.of(EgressSettings.ADDRESS_LABEL, FIXED));
        shop = lab.pod("shop", "shop");
        assertThat(connects(shop, SERVER, SHOP_PORT)).isFalse();
        for (Member gateway : lab.gateways) {
            Path config = Files.writeString(gateway.log().resolveSibling("keepalived"), """
                    vrrp_instance egress {
                      interface wan
                      virtual_router_id 1
                      nopreempt
                      virtual_ipaddress {
                        %s
                      }
                    }
                    """.formatted(FIXED));
            gateway.machine().spawn("keepalived --dont-fork --log-console --vrrp -f " + config, gateway.log());
        }
        assertThat(awaitSource(shop, SHOP_PORT)).isEqualTo(FIXED);
        assertThat(awaitSource(plain, PORT)).isIn(gatewayAddresses);
    }

    /** systemd-networkd deletes foreign rules, and a reload of the firewall deletes foreign tables. */
    private void stoppedNodeServiceLeaksNothing() throws Exception {
        lab.kill(lab.node);
        assertThat(awaitSource(shop, SHOP_PORT)).isEqualTo(FIXED);
        node.sh("ip rule delete priority 2199; ip rule delete priority 2200");
        assertNoAccess();
        node.sh(
                "ip rule add priority 2200 from 10.32.32.0/24 lookup 2200 proto 219; ip link delete smesh-out; nft flush ruleset");
        assertNoAccess();
        lab.start(lab.node);
        assertThat(awaitSource(shop, SHOP_PORT)).isEqualTo(FIXED);
    }

    private Member fixedAddressSurvivesAFailover() throws Exception {
        int holder = lab.gateways.getFirst().machine().sh("ip address").contains(FIXED) ? 0 : 1;
        Member survivor = lab.gateways.get(1 - holder);
        lab.gateways.get(holder).machine().sh("ip link delete wan");
        lab.gateways.get(holder).close();
        assertThat(awaitSource(shop, SHOP_PORT)).isEqualTo(FIXED);
        assertThat(awaitSource(plain, PORT)).isEqualTo(survivor.outerAddress());

        survivor.machine().sh("ip link set wan down");
        assertNoAccess();
        assertThat(lookUp(plain)).isEqualTo(Rcode.SERVFAIL);
        survivor.machine().sh("nft flush ruleset; ip link set wan mtu 1300 up; ip route add default via 198.51.100.1");
        lab.internet.sh("ip link set lan mtu 1300");
        assertThat(awaitSource(shop, SHOP_PORT)).isEqualTo(FIXED);
        soon().until(() -> node.sh("ip route get " + survivor.address()).contains("mtu 12"));
        exchangeBulk(shop);
        return survivor;
    }

    /** A pod's first connection used the node's address in antrea-io/antrea#3361. */
    private void fixedAddressAlsoAppliesOnADirectNode() throws Exception {
        lab.operatorChooses("direct");
        soon().until(() -> !node.sh("ip rule").contains("2200:"));
        assertThat(awaitSource(plain, PORT)).isEqualTo(lab.node.outerAddress());
        assertThat(Sockets.exchange(lab.pod("shop", "late"), SERVER, SHOP_PORT, ""))
                .isEqualTo(FIXED);
    }

    private void assertNoAccess() {
        assertThat(connects(plain, SERVER, PORT)).isFalse();
        assertThat(connects(shop, SERVER, SHOP_PORT)).isFalse();
    }

    private void startServers() {
        NetworkNamespace internet = lab.network(lab.internet);
        Stream.of(PORT, 25, 587).forEach(port -> parts.keep(Sockets.serve(internet, port)));
        parts.keep(Sockets.serve(internet, SHOP_PORT, socket -> {
            String source = socket.getInetAddress().getHostAddress();
            shopSources.add(source);
            socket.getOutputStream().write(source.getBytes(StandardCharsets.UTF_8));
        }));
        parts.keep(Sockets.serve(
                internet,
                BULK_PORT,
                socket -> socket.getOutputStream().write(socket.getInputStream().readNBytes(BULK_BYTES))));
        DatagramSocket dns = parts.keep(internet.in(() -> new DatagramSocket(new InetSocketAddress(SERVER, 53))));
        parts.keep(Daemon.start("dns", Set.of(IOException.class), () -> {
            DatagramPacket packet = new DatagramPacket(new byte[512], 512);
            dns.receive(packet);
            dnsSources.add(packet.getAddress().getHostAddress());
            Message reply = new Message(packet.getData());
            reply.getHeader().setFlag(Flags.QR);
            packet.setData(reply.toWire());
            dns.send(packet);
            return Duration.ZERO;
        }));
    }

    private static void exchangeBulk(NetworkNamespace pod) {
        assertThat(Sockets.exchange(pod, SERVER, BULK_PORT, "x".repeat(BULK_BYTES))
                        .length())
                .isEqualTo(BULK_BYTES);
    }

    private static int lookUp(NetworkNamespace pod) throws IOException {
        byte[] query = Message.newQuery(Record.newRecord(Name.fromString("www.example.com."), Type.A, DClass.IN))
                .toWire();
        try (DatagramSocket socket = pod.in(DatagramSocket::new)) {
            socket.send(new DatagramPacket(query, query.length, new InetSocketAddress(Machines.NODE, 53)));
            return new Message(receive(socket)).getRcode();
        }
    }

    private static byte[] receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        socket.setSoTimeout(30_000);
        socket.receive(packet);
        return Arrays.copyOf(packet.getData(), packet.getLength());
    }

    /** Builds the headers of VXLAN-GPE, IPv4 and UDP. */
    private static DatagramPacket wrapped(String source, String target, String text) {
        ByteBuffer bytes = ByteBuffer.allocate(36 + text.length()).putLong(0x0c00_0001_0000_0100L);
        bytes.putInt(0x4500_0000 + 28 + text.length())
                .putInt(0)
                .putInt(0x4011_0000)
                .putInt(Ipv4Range.of(source).first())
                .putInt(Ipv4Range.of(target).first());
        bytes.putChar(18, (char)
                ~(IntStream.range(4, 14).map(word -> bytes.getChar(2 * word)).sum() % 0xffff));
        bytes.putChar((char) PORT)
                .putChar((char) PORT)
                .putInt((8 + text.length()) << 16)
                .put(text.getBytes(StandardCharsets.UTF_8));
        return new DatagramPacket(bytes.array(), bytes.capacity());
    }

    private static String awaitSource(NetworkNamespace pod, int port) {
        soon().until(() -> connects(pod, SERVER, port));
        return Sockets.exchange(pod, SERVER, port, "");
    }

    private static boolean connects(NetworkNamespace pod, String target, int port) {
        return Sockets.connects(pod, Sockets.ANY, target, port);
    }
}
