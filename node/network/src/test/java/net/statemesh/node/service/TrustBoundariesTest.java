// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static net.statemesh.node.service.Machines.ALLOWED;
import static net.statemesh.node.service.Machines.CONTROL;
import static net.statemesh.node.service.Machines.DENIED;
import static net.statemesh.node.service.Machines.HOST_ON_LAN;
import static net.statemesh.node.service.Machines.HOST_PUBLIC;
import static net.statemesh.node.service.Machines.INTERNET;
import static net.statemesh.node.service.Machines.LAN;
import static net.statemesh.node.service.Machines.LINK_LOCAL;
import static net.statemesh.node.service.Machines.NODE;
import static net.statemesh.node.service.Machines.OTHER_NODE;
import static net.statemesh.node.service.Machines.PORT;
import static net.statemesh.node.service.Machines.PUBLIC_NEIGHBOUR;
import static net.statemesh.node.service.Machines.REMOTE_POD;
import static net.statemesh.node.service.Sockets.ANY;
import static net.statemesh.node.service.Sockets.connects;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real connections across each boundary between customers and operators. */
@Tag("acceptance")
class TrustBoundariesTest extends NodeFixture {
    private TestPod open;

    @BeforeAll
    void startPodWithoutPolicies() throws Exception {
        open = pod("open");
    }

    @Test
    void onlyTheLocalNodeAndControlMachinesAreExemptFromIngressPolicies() throws Exception {
        String pod = pod("private").address();
        assertThat(connects(machines.mesh, OTHER_NODE, pod, PORT)).isTrue();

        isolate("private", "nobody");
        soon().until(() -> !open.connects(pod, PORT));

        assertThat(connects(machines.mesh, OTHER_NODE, pod, PORT)).isFalse();
        assertThat(connects(machines.mesh, REMOTE_POD, pod, PORT)).isFalse();
        assertThat(connects(machines.mesh, CONTROL, pod, PORT)).isTrue();
        assertThat(connects(machines.node, ANY, pod, PORT)).isTrue();
        assertThat(connects(machines.node, NODE, pod, PORT)).isTrue();
    }

    @Test
    void dnsQueriesReachOnlyTheLocalNodeAndControlMachines() {
        assertThat(open.connects(NODE, 53)).isTrue();
        assertThat(open.connects(CONTROL, 53)).isTrue();
        assertThat(open.connects(OTHER_NODE, 53)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NODE,
                "10.32.32.1",
                HOST_ON_LAN,
                HOST_PUBLIC,
                LAN,
                PUBLIC_NEIGHBOUR,
                LINK_LOCAL,
                DENIED,
                CONTROL,
                OTHER_NODE
            })
    void aPodReachesNeitherMachinesNorTheOperatorsNetworks(String target) {
        assertThat(connects(machines.node, ANY, target, PORT))
                .as("the server is reachable from the host")
                .isTrue();
        assertThat(open.connects(target, PORT)).isFalse();
    }

    @Test
    void aServiceDoesNotLeadIntoTheLan() throws Exception {
        TestPod pod = pod("printing");
        service("printer", "10.56.0.20", LAN);

        soon().until(() -> {
            assertThat(pod.connects("10.56.0.20", 443)).isFalse();
            return events(pod).toString().contains(LAN + ", because the node blocks private networks");
        });
    }

    @Test
    void onlyTrafficThatLeavesTheZoneIsMasqueraded() {
        assertThat(Sockets.exchange(open.network(), INTERNET, PORT, "")).isEqualTo(HOST_ON_LAN);
        assertThat(Sockets.exchange(open.network(), ALLOWED, PORT, "")).isEqualTo(HOST_ON_LAN);
        assertThat(Sockets.exchange(open.network(), REMOTE_POD, PORT, "")).isEqualTo(open.address());
    }

    @Test
    void aNetworkThatTheMachineJoinsLaterIsBlocked() {
        Machines.addresses(machines.outside, "eth0", "192.0.2.1/24");
        assertThat(open.connects("192.0.2.1", PORT)).isTrue();

        Machines.addresses(machines.node, "eth0", "192.0.2.2/24");

        soon().until(() -> !open.connects("192.0.2.1", PORT));
    }

    @Test
    void smtpIsBlockedOnlyTowardsTheInternet() throws Exception {
        TestPod pod = pod("mailer");

        assertThat(pod.connects(INTERNET, 25)).isFalse();
        assertThat(pod.connects(INTERNET, 587)).isTrue();
        assertThat(pod.connects(REMOTE_POD, 25)).isTrue();
        awaitEvent(pod, "blocks SMTP");
    }

    @Test
    void theConnectionRateLimitsOnePodsInternetTrafficAlone() throws Exception {
        TestPod pod = pod("crawler");

        long opened = IntStream.range(0, 500)
                .takeWhile(_ -> pod.connects(INTERNET, PORT))
                .count();

        assertThat(opened).isBetween(10L * ServiceProcess.CONNECTIONS_PER_SECOND, 499L);
        assertThat(IntStream.range(0, 100)).allMatch(_ -> pod.connects(REMOTE_POD, PORT));
        assertThat(open.connects(INTERNET, PORT)).isTrue();
        awaitEvent(pod, "limit on new connections");
    }

    @Test
    void otherOperatorsReachOnlyTheZonesOwnPorts() {
        assertThat(connects(machines.mesh, OTHER_NODE, NODE, 10_270)).isTrue();
        assertThat(connects(machines.mesh, OTHER_NODE, NODE, PORT)).isFalse();
        assertThat(connects(machines.mesh, OTHER_NODE, NODE, NetworkService.STATUS_PORT))
                .isFalse();
        assertThat(connects(machines.mesh, REMOTE_POD, NODE, 10_270)).isFalse();
    }

    @Test
    void theMachineDoesNotRouteBetweenTheMeshAndItsLan() {
        assertThat(connects(machines.mesh, CONTROL, LAN, PORT)).isFalse();
        assertThat(connects(machines.mesh, CONTROL, HOST_ON_LAN, PORT)).isFalse();
        assertThat(connects(machines.outside, LAN, CONTROL, PORT)).isFalse();
        assertThat(connects(machines.outside, INTERNET, open.address(), PORT)).isFalse();
        assertThat(connects(machines.outside, LAN, NODE, NetworkService.STATUS_PORT))
                .isFalse();
        assertThat(connects(machines.outside, LAN, HOST_ON_LAN, PORT))
                .as("the operator's own access")
                .isTrue();
    }

    @Test
    void zoneTrafficWithoutAMeshRouteDoesNotTakeTheDefaultRoute() {
        Machines.run(
                machines.outside,
                "nft 'table ip seen { chain in { type filter hook prerouting priority 0; ip daddr 10.40.0.2 counter; }; }'");

        assertThat(open.connects("10.40.0.2", PORT)).isFalse();

        assertThat(Machines.run(machines.outside, "nft list table ip seen")).contains("packets 0");
    }

    @Test
    void reloadingTheMachinesFirewallOpensNothingToPods() {
        Machines.run(machines.node, "nft flush ruleset");

        assertThat(open.connects(LAN, PORT)).isFalse();
        assertThat(open.connects(HOST_PUBLIC, PORT)).isFalse();
        soon().until(() -> Machines.run(machines.node, "nft list ruleset").contains("masquerade"));
    }
}
