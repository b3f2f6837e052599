// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import net.statemesh.api.SystemNames;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.gateway.lab.LabPod;
import net.statemesh.gateway.lab.LabZone;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.gateway.plan.Offer;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.lab.Lab;
import net.statemesh.mesh.lab.Machine;
import net.statemesh.mesh.membership.MeshJson;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real packets between two zones in namespaces. Each test builds on the permissions of the earlier ones. */
@Tag("acceptance")
@Timeout(900)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RegionTrafficTest {
    private static final String ZONE = SystemNames.NAMESPACE;

    private final Parts parts = new Parts();
    private LabZone a;
    private LabZone b;
    private LabPod shop;
    private LabPod neighbour;
    private LabPod stock;
    private LabPod namesake;
    private Path internet;
    private Path arrivals;

    @BeforeAll
    @Timeout(900)
    void start(@TempDir Path folder) throws Exception {
        Lab lab = parts.keep(new Lab(folder, 1_500));
        a = parts.keep(new LabZone(lab, folder, "a", 1));
        b = parts.keep(new LabZone(lab, folder, "b", 2));
        a.seeRegistry(a.entry, b.entry);
        b.seeRegistry(a.entry, b.entry);
        shop = a.project("shop");
        neighbour = a.project("neighbour");
        stock = b.project("stock");
        namesake = b.project("shop");
        a.failOver("shop", b, "stock");
        b.failOver("stock", a, "shop");
        internet = capture(lab.internet().router(), "internet", "-i lan -U -w " + a.folder + "/internet.pcap ip")
                .resolveSibling("internet.pcap");
        arrivals = capture(b.node, "arrivals", "-i any -l -A udp dst port 9");
    }

    @AfterAll
    void stop() {
        parts.close();
    }

    @Test
    @Order(1)
    void nothingArrivesUntilAllFourPartiesAllowIt() throws Exception {
        send(shop, stock, "denied-by-default");
        a.allow("shop", "b.stock", "b.shop");
        b.allow("stock", "a.shop");
        a.awaitStatus("shop", "the administrator of a has not allowed zone b");
        a.allow(ZONE, "b");
        a.awaitStatus(ZONE, "UNREACHABLE");
        send(shop, stock, "denied-with-one-administrator");
        b.allow(ZONE, "a");

        a.await("a call by name", () -> callsByName(a, shop, "web.stock.svc.b", 2));
        b.await("a call by name", () -> callsByName(b, stock, "web.shop.svc.a", 2));
        assertOnlyAllowedPacketsArrived();
    }

    @Test
    @Order(2)
    void neitherAnEqualProjectNameNorAnOperatorGetsThrough() throws Exception {
        send(shop, namesake, "denied-equal-name");
        send(neighbour, stock, "denied-other-project");
        // An operator can set the mark without the eBPF programs, so the gateway must check too.
        a.node.sh("echo denied-operator | socat -u - UDP:%s:9,setsockopt-listen=1:36:i%s"
                .formatted(stock.address(), RegionTraffic.MARK));

        assertThat(callsByName(a, neighbour, "web.stock.svc.b", 1)).isFalse();
        assertOnlyAllowedPacketsArrived();
        assertThat(a.control.sh("nft list chain ip statemesh-region through_host"))
                .containsPattern("counter packets [1-9]");
    }

    @Test
    @Order(3)
    void largeTransfersPassAndCountAsRegionTraffic() throws Exception {
        assertThat(a.node.sh("head -c 1000000 /dev/zero | "
                        + shop.inside("socat -t 60 - TCP:" + stock.address() + ":8080") + " | wc -c"))
                .isEqualTo("1000000");

        JsonNode traffic = new ObjectMapper()
                .readTree(a.node.sh("curl -s --noproxy '*' " + a.addresses.nodeAddress(0) + ":10275/traffic"));
        assertThat(traffic)
                .anyMatch(pod -> pod.at("/region/sent").asLong() > 1_000_000
                        && pod.at("/region/received").asLong() > 1_000_000)
                .allMatch(pod -> pod.at("/internet/sent").asLong() == 0);
    }

    @Test
    @Order(4)
    void onlyRoutersReachTheOtherZonesReplicasThroughRelayPorts() throws Exception {
        RegionalHosts.Host host = a.regionalHost().orElseThrow();
        RegionalHosts.Relay relay = host.relays().getFirst();
        String call = "echo relayed | socat -t 30 - TCP:" + relay.address() + ":" + relay.port()
                + ",connect-timeout=30 2>/dev/null || true";

        assertThat(host.addresses()).containsExactly(a.publicAddress, b.publicAddress);
        assertThat(a.control.sh(call)).isEqualTo("relayed");
        assertThat(a.node.sh(call)).isEmpty();
    }

    @Test
    @Order(5)
    void theGatewayRepairsItsInterfaceAndItsFilter() throws Exception {
        b.control.sh("ip link delete smregion");
        b.await("the interface", () -> b.control.sh("ip route").contains("smregion"));
        b.control.sh("nft delete table ip statemesh-region");
        b.await("the filter", () -> b.control.sh("nft list tables").contains("statemesh-region"));

        a.await("a call", () -> shop.calls(stock.address(), 2));
    }

    @Test
    @Order(6)
    void callsSucceedWhileTheControlPlaneIsDownAndRestarts() throws Exception {
        Files.delete(a.folder.resolve("registry.json"));
        Files.delete(b.folder.resolve("registry.json"));
        b.disconnectApi();
        b.killControl(0);
        callUntilDnsNames(a.publicAddress);

        b.startControl(0);
        b.connectApi();
        callUntilDnsNames(a.publicAddress, b.publicAddress);
    }

    @Test
    @Order(7)
    void aProjectWithAReusedNameGetsNoRequestsOfTheRegionalName() throws Exception {
        b.recreateProject("stock");

        callUntilDnsNames(a.publicAddress);
        assertThat(a.regionalHost().orElseThrow().relays()).isEmpty();
    }

    @Test
    @Order(8)
    void aRevocationStopsOpenFlowsEvenIfTheOtherZoneIgnoresIt() throws Exception {
        assertOnlyAllowedPacketsArrived();
        a.killControl(0);
        b.allow("stock", "a.nobody");
        b.awaitStatus("stock", "a.nobody");
        send(shop, stock, "denied-after-revocation");
        assertThat(shop.calls(stock.address(), 1)).isFalse();

        b.allow("stock", "a.shop");
        assertOnlyAllowedPacketsArrived();
    }

    @Test
    @Order(9)
    void aZoneOfAnotherRegionIsRefusedAlthoughEveryoneAllowsIt() throws Exception {
        b.seeRegistry(new ZoneEntry("a", "india", true, a.entry.ranges(), a.entry.gateway()), b.entry);
        b.awaitStatus(ZONE, "it is not a zone of region europe");
        send(shop, stock, "denied-from-another-region");

        assertThat(shop.calls(stock.address(), 1)).isFalse();
        assertThat(b.control.sh("wg show smregion peers")).isEmpty();
        assertThat(Files.readString(arrivals)).doesNotContain("denied");
    }

    @Test
    @Order(10)
    void aZoneThatAnnouncesForeignAddressesOrNamesIsRefusedAndReported() throws Exception {
        Path response = a.folder.resolve("response");
        announce(response, "a", stock.address());
        a.control.spawn(
                "socat TCP-LISTEN:" + Tunnel.OFFER_PORT + ",fork,reuseaddr SYSTEM:'cat " + response
                        + "; cat >/dev/null'",
                a.folder.resolve("socat.log"));
        b.seeRegistry(a.entry, b.entry);
        b.awaitStatus(ZONE, "it announces " + stock.address() + ", which is not a pod address in its range");

        announce(response, "b", shop.address());
        b.awaitStatus("stock", "it announces the names of zone b");
        assertThat(shop.calls(stock.address(), 1)).isFalse();
    }

    @Test
    @Order(11)
    void theLinkBetweenTheZonesHasCarriedOnlyWireGuard() throws Exception {
        String between = "(host %s or host 198.51.100.11) and (host %s or host 198.51.100.21)"
                .formatted(a.publicAddress, b.publicAddress);
        String wireGuard = "udp port 21840 and udp[8] >= 1 and udp[8] <= 4 and udp[8:4] & 0xffffff == 0";
        // While an interface is missing, the kernel rejects the WireGuard packets for it.
        String rejected = "icmp and icmp[0:2] == 0x0303 and icmp[30:2] == 21840";

        assertThat(captured(between + " and " + wireGuard)).hasSizeGreaterThan(100);
        assertThat(captured("net 10.0.0.0/8 or (%s and not (%s) and not (%s))".formatted(between, wireGuard, rejected)))
                .isEmpty();
        assertThat(Files.readString(internet, StandardCharsets.ISO_8859_1).contains(LabPod.PAYLOAD))
                .isFalse();
    }

    private List<String> captured(String filter) throws Exception {
        return a.control
                .sh("tcpdump -n -Z root -r " + internet + " '" + filter + "' 2>/dev/null")
                .lines()
                .toList();
    }

    private static void announce(Path response, String zone, String address) throws IOException {
        Offer.Export export = new Offer.Export(
                "shop", "id", List.of(new ZoneProject("b", "stock")), List.of(Ipv4Range.of(address)), List.of());
        String json = new String(
                MeshJson.write(new Offer(
                        zone, List.of(export), List.of(), new Offer.Edge(true, List.of(), List.of(), List.of()))),
                StandardCharsets.UTF_8);
        Files.writeString(
                response,
                "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + json.length() + "\r\n\r\n" + json);
    }

    private void callUntilDnsNames(String... routers) throws Exception {
        a.await("the routers " + List.of(routers), () -> {
            boolean reached = a.regionalHost().orElseThrow().addresses().equals(List.of(routers));
            assertThat(callsByName(a, shop, "web.stock.svc.b", 30)).isTrue();
            assertThat(callsByName(b, stock, "web.shop.svc.a", 30)).isTrue();
            return reached;
        });
    }

    private static boolean callsByName(LabZone zone, LabPod from, String name, int timeoutSeconds) throws Exception {
        String address = from.sh("dig +short +tries=1 +time=" + timeoutSeconds + " @" + zone.addresses.nodeAddress(0)
                + " " + name + " || true");
        return Ipv4Range.parse(address).isPresent() && from.calls(address, timeoutSeconds);
    }

    /** All datagrams of a pod have the same ports, and so belong to one flow. */
    private static void send(LabPod from, LabPod to, String text) throws Exception {
        from.node().sh("echo " + text + " | " + from.inside("socat -u - UDP:" + to.address() + ":9,sourceport=4000"));
    }

    /** A later packet that does arrive shows that the earlier ones were dropped, and not merely slow. */
    private void assertOnlyAllowedPacketsArrived() throws Exception {
        String marker = UUID.randomUUID().toString();
        b.await("an allowed packet", () -> {
            send(shop, stock, marker);
            return Files.readString(arrivals).contains(marker);
        });
        assertThat(Files.readString(arrivals)).doesNotContain("denied");
    }

    private Path capture(Machine machine, String name, String options) throws Exception {
        Path log = Files.createFile(a.folder.resolve(name));
        machine.spawn("tcpdump -n -Z root --immediate-mode " + options, log);
        a.await("tcpdump", () -> Files.readString(log).contains("listening on"));
        return log;
    }
}
