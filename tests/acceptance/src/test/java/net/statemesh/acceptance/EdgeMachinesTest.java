// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** One control machine, one node and one edge machine. The tests build on each other. */
@Tag("machines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EdgeMachinesTest extends ZoneSubjects<EmbeddedZone> {
    private static final String CONTROL = "control-1";
    private static final String EDGE = "edge-1";
    private static final String JOIN = "statemesh node join --no-install " + EmbeddedZone.INVITATION;
    private static final String HAS_FILTER = "ip link show eth0 | grep -q xdp";
    private static final int CONTROL_HOST = 2;
    private static final int EDGE_HOST = 51;

    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes("--nodes=1", "--billing"));
    }

    @Test
    @Order(1)
    void anInvitedMachineServesApplicationsAndTheConsoleWithoutACaKey() {
        zone().admin().ok("dev", "node", "add", EDGE);
        assertThat(invite(address(CONTROL_HOST)).err()).contains("belongs to another machine");
        invite(address(EDGE_HOST)).succeeded();
        assertThat(on(EDGE, JOIN + " --cpu 1").err()).contains("--cpu", "an edge machine");

        on(EDGE, JOIN).succeeded();

        awaitServing();
        throughEdge("https://console." + domain() + ":" + zone().httpsPort() + "/")
                .succeeded();
        assertThat(on("node-1", "curl -ksS -m 10 https://10.32.0.1:19634/").exitCode())
                .as("only routers reach the console")
                .isIn(35, 56);
        assertThat(zone().admin().ok("zone", "edge", "list")).containsPattern(EDGE + " .* healthy");
        assertThat(zone().nodes()).containsExactly("node-1");
        assertThat(on(EDGE, "find /etc/statemesh /var/lib/statemesh").succeeded())
                .doesNotContain("ca.key", "etcd", "kubelet");
        on(EDGE, HAS_FILTER).succeeded();
        on(CONTROL, HAS_FILTER).succeeded();
    }

    @Test
    @Order(2)
    void itFollowsTheZonesSettingsAndReplacesTheControlMachineInDns() {
        String[] name = domain().split("\\.", 2);
        String binaries = System.getProperty("statemesh.binaries");
        on(
                        CONTROL,
                        "statemesh zone create --no-backups --no-install --dns-port 53 --name %s --domain %s --address %s"
                                        .formatted(name[0], name[1], address(CONTROL_HOST))
                                + (binaries == null ? "" : " --binaries " + binaries))
                .succeeded();

        for (int server : List.of(CONTROL_HOST, EDGE_HOST)) {
            eventually(() -> assertThat(resolve(server, "shop")).containsExactly(address(EDGE_HOST)));
            assertThat(resolve(server, "api")).containsExactly(address(CONTROL_HOST));
        }
    }

    /** Without the other router, only the edge machine can report traffic. */
    @Test
    @Order(3)
    void itsTrafficIsBilled() {
        on(CONTROL, "statemesh host stop ingress").succeeded();
        String from = "--from=" + Instant.now().truncatedTo(ChronoUnit.SECONDS);
        String url = url();
        eventually(() -> {
            throughEdge(url).succeeded();
            assertThat(zone().admin().ok("bill", from, "-o", "csv")).contains("\"hello\",\"node-1\",egress");
        });
        on(CONTROL, "statemesh host start ingress").succeeded();
    }

    @Test
    @Order(4)
    void aRebootKeepsTheFiltersSettingsAndReplacesALostCertificate() throws IOException {
        assertThat(on(EDGE, "statemesh node shield eth0 --ports 443,21820").err())
                .contains("'21820'", "the mesh");
        String node = on("node-1", "ip -4 -brief address show eth0").succeeded().replaceAll("(?s).* (\\S+)/.*", "$1");
        on(EDGE, "statemesh node shield eth0 --block " + node).succeeded();

        zone().killNode(EDGE);
        Files.delete(zone().folder().resolve("nodes/" + EDGE + "/etc/statemesh/node/client.crt"));
        assertThat(zone().admin().ok("zone", "edge", "list")).contains("unavailable");
        zone().startNode(EDGE);

        // The replica runs on the blocked node, so a response shows that the filter spares the mesh.
        awaitServing();
        assertThat(on("node-1", "curl -sS -m 2 http://" + address(EDGE_HOST) + ":" + zone().httpPort())
                        .exitCode())
                .isEqualTo(28);
        assertThat(on(EDGE, "statemesh node shield eth0 --counts").succeeded()).containsPattern("blocked +[1-9]");
    }

    @Test
    @Order(5)
    void aRemovalRevokesItAndReturnsTheControlMachineToDns() {
        String readServices =
                "cd /etc/statemesh/node; curl -sS --cacert ca.crt --cert client.crt --key tls.key https://"
                        + address(CONTROL_HOST) + ":6443/api/v1/services";
        assertThat(on(EDGE, readServices).succeeded()).contains("ServiceList");

        zone().admin().ok("zone", "edge", "remove", EDGE, "--yes");

        eventually(() -> assertThat(resolve(CONTROL_HOST, "shop")).containsExactly(address(CONTROL_HOST)));
        eventually(() -> assertThat(on(EDGE, readServices).succeeded()).contains("Forbidden", "revoked"));
        eventually(() -> assertThat(on(EDGE, "ss -ltn").succeeded()).doesNotContain(":" + zone().httpsPort()));
        assertThat(on(EDGE, JOIN).err()).contains("SM-ENROLL-004");
        on(EDGE, "statemesh node leave --yes").succeeded();
        assertThat(on(EDGE, "ip link; ls /var/lib/statemesh").succeeded())
                .doesNotContain("smesh", "smregion", "xdp", "edge");
        zone().admin().curl(url(), "--fail").succeeded();
    }

    private Shell.Result invite(String address) {
        return zone().admin()
                .statemesh(
                        "zone",
                        "edge",
                        "invite",
                        EDGE,
                        zone().invitationOf(EDGE).toString(),
                        "--address",
                        address);
    }

    private String url() {
        return zone().admin()
                .kubectl("get", "application", Zone.EXAMPLE, "-o", "jsonpath={.status.urls[0]}")
                .succeeded();
    }

    private void awaitServing() {
        String url = url();
        eventually(() -> throughEdge(url).succeeded());
    }

    private Shell.Result throughEdge(String url) {
        return zone().admin().curl(url, "--fail", "--connect-to", "::" + address(EDGE_HOST) + ":");
    }

    private List<String> resolve(int server, String label) {
        return zone().admin()
                .run("busybox", "nslookup", "-type=a", label + "." + domain(), address(server))
                .succeeded()
                .lines()
                .filter(line -> line.matches("Address: [\\d.]+"))
                .map(line -> line.substring("Address: ".length()))
                .toList();
    }

    private String domain() {
        JsonNode settings = Shell.json(zone().folder().resolve("zone.json"));
        return settings.path("name").asText() + "." + settings.path("domain").asText();
    }

    private String address(int host) {
        return "10." + Wan.network(zone()) + ".0." + host;
    }

    private Shell.Result on(String machine, String script) {
        return zone().admin().on(machine, script);
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(4))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(assertion);
    }
}
