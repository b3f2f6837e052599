// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static net.statemesh.node.service.Machines.PORT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Files;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.identity.Subject;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service as a kubelet, the master and pods use it, including crashes and outages. */
@Tag("acceptance")
class NetworkServiceTest extends NodeFixture {
    @Test
    void aServiceResolvesAndLeadsToARemotePodAndIsCounted() throws Exception {
        TestPod pod = pod("client");
        service("web", "10.63.255.9", Machines.REMOTE_POD);

        soon().until(() -> pod.connects("10.63.255.9", 443));

        soon().untilAsserted(() -> assertThat(resolve(pod, "web")).contains("10.63.255.9"));
        JsonNode traffic = new ObjectMapper().readTree(page("/traffic")).path(pod.uid());
        assertThat(traffic.at("/zone/sent").asLong()).isPositive();
        assertThat(traffic.at("/internet/sent").asLong(-1)).isZero();
        soon().until(() -> page("/metrics").contains("pod=\"client\""));
    }

    @Test
    void theApiServiceIsAtTheAddressThatUpstreamKubernetesUses() throws Exception {
        TestPod pod = pod("controller");
        service("api", ZoneAddresses.DEFAULT.apiService().toString(), Machines.CONTROL);

        soon().until(() -> pod.connects("10.56.0.1", 443));

        assertThat(pod.connects(Machines.CONTROL, PORT)).isFalse();
    }

    @Test
    void aNewPodsAddressIsPublishedWithoutTheKubeletAndItsMtuFitsTheMesh() throws Exception {
        TestPod pod = pod("eager");

        soon().until(
                        () -> api.client
                                .pods()
                                .inNamespace("default")
                                .withName("eager")
                                .get()
                                .getStatus()
                                .getPodIP(),
                        pod.address()::equals);
        assertThat(Machines.run(pod.network(), "ip link show eth0")).contains("mtu 1360");
    }

    @Test
    void bandwidthIsLimitedWhenAddReturns() throws Exception {
        TestPod pod = connect(
                "slow",
                bind("slow", "node-1", "kubernetes.io/egress-bandwidth: 1M, kubernetes.io/ingress-bandwidth: 2M"));

        assertThat(Machines.run(pod.network(), "tc qdisc")).contains("rate 1Mbit");
        assertThat(Machines.run(machines.node, "tc qdisc")).contains("rate 2Mbit");
    }

    @Test
    void aPodThatCannotBeProtectedGetsNoInterface() throws Exception {
        assertAddFails("typo", bind("typo", "node-1", "kubernetes.io/egress-bandwidth: fast"), "'fast'");
        assertAddFails("elsewhere", bind("elsewhere", "node-2", ""), "is bound to this node");
    }

    @Test
    void policiesOutliveACrashAfterAddAndARestartWithoutTheApi() throws Exception {
        HasMetadata policy = isolate("db", "front");
        service("db", "10.56.0.30", Machines.REMOTE_POD);
        TestPod front = pod("front");
        TestPod stranger = pod("stranger");
        soon().ignoreExceptions()
                .until(() ->
                        Files.readString(folder.resolve("state/names.json")).contains("10.56.0.30"));
        String late = bind("late", "node-1", "");
        TestPod db = pod("db");
        Runnable assertUnchanged = () -> {
            assertThat(front.connects(db.address(), PORT)).isTrue();
            assertThat(front.connects("10.56.0.30", 443)).isTrue();
            assertThat(stranger.connects(db.address(), PORT)).isFalse();
            assertThat(db.connects(Machines.LAN, PORT)).isFalse();
        };

        killService();
        assertUnchanged.run();
        assertAddFails("down", late, "does not respond");

        api.acceptsNode = false;
        startService();
        assertUnchanged.run();
        assertThat(resolve(front, "db")).contains("10.56.0.30");
        assertAddFails("unsynced", late, "has not yet read");

        api.acceptsNode = true;
        awaitReady();
        assertUnchanged.run();
        assertThat(connect("late", late).address()).isNotIn(front.address(), stranger.address(), db.address());
        api.client.resource(policy).delete();
        soon().until(() -> stranger.connects(db.address(), PORT));
    }

    @Test
    void aReplacedCertificateIsUsedWithoutARestart() throws Exception {
        TestPod server = pod("server");
        TestPod visitor = pod("visitor");

        api.issue("node", new Subject("without-permissions"));
        soon().until(() -> log().contains("without-permissions"));
        isolate("server", "nobody");
        assertThat(visitor.connects(server.address(), PORT)).isTrue();

        api.issueNodeCertificate();
        soon().until(() -> !visitor.connects(server.address(), PORT));
        assertThat(server.connects(visitor.address(), PORT)).isTrue();
    }

    /** Docker and ufw set these policies (kubernetes/kubernetes#39823, weaveworks/weave#1578). */
    @Test
    void podsWorkBehindAnIptablesFirewallThatDropsByDefault() throws Exception {
        TestPod pod = pod("firewalled");

        Machines.run(
                machines.node,
                "iptables -A INPUT -i lo -j ACCEPT && iptables -P FORWARD DROP && iptables -P INPUT DROP");

        soon().until(() -> pod.connects(Machines.REMOTE_POD, PORT));
        assertThat(pod.connects(Machines.INTERNET, PORT)).isTrue();
        assertThat(pod.connects(Machines.NODE, 53)).isTrue();
        assertThat(Sockets.connects(machines.mesh, Machines.OTHER_NODE, Machines.NODE, PORT))
                .isFalse();
    }

    private void assertAddFails(String name, String uid, String message) throws Exception {
        NetworkNamespace network = machines.namespace(name);
        SystemProgram.Result added = add(network, uid);

        assertThat(added.succeeded()).isFalse();
        assertThat(added.output()).contains(message);
        assertThat(Machines.run(network, "ip link")).doesNotContain("eth0");
        assertThat(Machines.run(network, "cat " + folder + "/state/addresses/*"))
                .doesNotContain(uid.replace("-", ""));
    }

    private static String resolve(TestPod pod, String service) {
        return Machines.run(
                pod.network(), "busybox nslookup -type=a " + service + ".default.svc.cluster.local " + Machines.NODE);
    }
}
