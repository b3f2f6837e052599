// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.gateway.lab.LabPod;
import net.statemesh.gateway.lab.LabZone;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.lab.Lab;
import net.statemesh.mesh.lab.Machine;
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

/** Real packets between zone a, which has three candidates, and zone b. Zone c can relay. The tests build on each other. */
@Tag("acceptance")
@Timeout(900)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GatewayFailoverTest {
    private static final String ZONE = SystemNames.NAMESPACE;

    private final Parts parts = new Parts();
    private Lab lab;
    private LabZone a;
    private LabZone b;
    private LabZone c;
    private LabPod shop;
    private LabPod stock;
    private List<String> imports;

    @BeforeAll
    @Timeout(900)
    void start(@TempDir Path folder) throws Exception {
        lab = parts.keep(new Lab(folder, 1_500));
        a = parts.keep(new LabZone(lab, folder, "a", 1, 3));
        b = parts.keep(new LabZone(lab, folder, "b", 2));
        a.seeRegistry(a.entry, b.entry);
        b.seeRegistry(a.entry, b.entry);
        a.allow(ZONE, "b");
        b.allow(ZONE, "a");
        shop = a.project("shop");
        stock = b.project("stock");
        a.allow("shop", "b.stock");
        b.allow("stock", "a.shop");
        a.failOver("shop", b, "stock");
        b.failOver("stock", a, "shop");
        awaitTrafficThrough(0);
        a.await("both imported Services", () -> imports().size() == 2);
        imports = imports();
        // The last test checks that this connection has survived everything.
        a.node.spawn(
                "sh -c 'tail -f %s | %s'"
                        .formatted(
                                Files.createFile(a.folder.resolve("sent")),
                                shop.inside("socat - TCP:" + stock.address() + ":8080")),
                Files.createFile(a.folder.resolve("echoed")));
        echo("first");
    }

    @AfterAll
    void stop() {
        parts.close();
    }

    @Test
    @Order(1)
    void aGatewayWithoutItsProcessIsReplacedAndFenced() throws Exception {
        a.killControl(0);
        awaitTrafficThrough(1);
        a.control.sh("echo stale | socat -u - UDP:" + RegionAddresses.tunnel(b.addresses.range()) + ":9");
        a.await(
                "the fence",
                () -> a.control
                        .sh("nft list chain ip statemesh-region from_host")
                        .matches("(?s).*@active counter packets [1-9].*"));

        a.await(
                "the registry update",
                () -> a.controlLog(1).contains("published [198.51.100.12, 198.51.100.10, 198.51.100.14]"));
        b.seeRegistry(
                new ZoneEntry(
                        "a",
                        LabZone.REGION,
                        true,
                        a.entry.ranges(),
                        a.entry.gateway().at(Ipv4Range.of(a.publicAddresses.get(2)))),
                b.entry);
        a.await("a router's call from a standby", () -> {
            List<RegionalHosts.Relay> relays = a.regionalHost().orElseThrow().relays();
            return !relays.isEmpty()
                    && a.controls
                            .get(2)
                            .sh("echo relayed | socat -t 5 - TCP:%s:%s,connect-timeout=2 2>/dev/null || true"
                                    .formatted(
                                            relays.getFirst().address(),
                                            relays.getFirst().port()))
                            .equals("relayed");
        });
        a.startControl(0);
        awaitTrafficThrough(0);
    }

    @Test
    @Order(2)
    void aPartitionedGatewayResignsAlthoughItReachesThePeerAndTheNodes() throws Exception {
        block(a.control, a.publicAddresses.subList(1, 3));
        a.await("the resignation", () -> a.control.sh("wg show smregion peers").isEmpty());
        awaitTrafficThrough(1);

        a.control.sh("nft delete table ip fault");
        awaitTrafficThrough(0);
    }

    /** In Submariner's issue 1244, an outage of the API server cost a gateway its role. */
    @Test
    @Order(3)
    void aLostMachineIsReplacedWithoutTheApiServerAndTheChain() throws Exception {
        a.disconnectApi();
        Files.delete(a.folder.resolve("registry.json"));
        a.control.sh("ip link set wan down");
        a.killControl(0);
        awaitTrafficThrough(1);
        a.connectApi();

        assertThat(b.control.sh("curl -s --noproxy '*' 127.0.0.1:21840/v1/report"))
                .contains(a.publicAddresses.get(1));
    }

    @Test
    @Order(4)
    void aThirdZoneRelaysOnlyCiphertext() throws Exception {
        c = parts.keep(new LabZone(lab, a.folder.getParent(), "c", 3));
        for (LabZone zone : List.of(a, b, c)) {
            zone.seeRegistry(a.entry, b.entry, c.entry);
        }
        a.allow(ZONE, "b", "c");
        b.allow(ZONE, "a", "c");
        c.allow(ZONE, "a", "b");
        c.relay("a", 1_000);
        a.awaitStatus(ZONE, "\"c\":{\"state\":\"CONNECTED");
        b.awaitStatus(ZONE, "\"c\":{\"state\":\"CONNECTED");
        Path seen = c.folder.resolve("seen");
        c.control.spawn("tcpdump -n -Z root --immediate-mode -l -A -s 300 -i smregion", seen);
        block(b.control, a.publicAddresses);
        a.awaitStatus(ZONE, "UNREACHABLE");
        assertThat(shop.calls(stock.address(), 1)).isFalse();

        c.relay("b", 1_000);
        a.awaitStatus(ZONE, "zone c relays");
        b.awaitStatus(ZONE, "zone c relays");
        awaitCalls();
        assertThat(a.node.sh("head -c 1000000 /dev/zero | "
                        + shop.inside("socat -t 60 - TCP:" + stock.address() + ":8080") + " | wc -c"))
                .isEqualTo("1000000");
        String captured = Files.readString(seen, StandardCharsets.ISO_8859_1);
        assertThat(List.of(".21840", LabPod.PAYLOAD, shop.address()))
                .filteredOn(captured::contains)
                .containsExactly(".21840");
    }

    @Test
    @Order(5)
    void theRelayEnforcesItsLimitAndItsWithdrawal() throws Exception {
        c.relay("a", 1);
        c.await(
                "the limit",
                () -> c.control.sh("nft list table ip statemesh-transit").contains("rate 125000 bytes"));
        c.await("dropped packets", () -> {
            a.node.sh("head -c 500000 /dev/zero | "
                    + shop.inside("socat -b 1000 -u - UDP-SENDTO:" + stock.address() + ":9"));
            return c.control
                    .sh("nft list chain ip statemesh-region through_host")
                    .matches("(?s).*counter packets \\d{3}.*");
        });

        c.relay("a", 0);
        a.awaitStatus(ZONE, "UNREACHABLE");
        assertThat(shop.calls(stock.address(), 1)).isFalse();
    }

    @Test
    @Order(6)
    void theTunnelReturnsToADirectPath() throws Exception {
        c.relay("a", 1_000);
        awaitCalls();
        b.control.sh("nft delete table ip fault");

        awaitTrafficThrough(1);
    }

    @Test
    @Order(7)
    void theLastCandidateTakesOverOnceThePeersMissTheZone() throws Exception {
        a.controls.get(1).sh("ip link set wan down");
        a.killControl(1);

        awaitTrafficThrough(2);
    }

    /** In Submariner's issue 1544, a failover in one cluster removed routes in the other. */
    @Test
    @Order(8)
    void connectionsAndImportedServicesHaveSurvived() throws Exception {
        echo("last");

        assertThat(imports()).isEqualTo(imports);
    }

    private List<String> imports() {
        return Stream.concat(a.imports().stream(), b.imports().stream()).toList();
    }

    private void echo(String line) throws Exception {
        Files.writeString(a.folder.resolve("sent"), line + "\n", StandardOpenOption.APPEND);
        a.await("the echo", () -> Files.readString(a.folder.resolve("echoed")).contains(line));
    }

    private void awaitTrafficThrough(int candidate) throws Exception {
        a.await(
                "a tunnel from candidate " + candidate,
                () -> b.control
                        .sh("wg show all endpoints | grep smregion || true")
                        .contains(a.publicAddresses.get(candidate)));
        awaitCalls();
    }

    private void awaitCalls() throws Exception {
        a.await("calls in both directions", () -> shop.calls(stock.address(), 1) && stock.calls(shop.address(), 1));
    }

    private static void block(Machine machine, List<String> addresses) throws Exception {
        machine.sh("""
                nft -f - <<END
                table ip fault {
                  chain arriving { type filter hook input priority -50; ip saddr { %1$s } drop; }
                  chain leaving { type filter hook output priority -50; ip daddr { %1$s } drop; }
                }
                END
                """.formatted(String.join(", ", addresses)));
    }
}
