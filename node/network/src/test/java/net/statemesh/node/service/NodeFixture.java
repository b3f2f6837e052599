// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.machine.SystemProgram;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A running network service, whose CNI plugin is called as containerd calls it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class NodeFixture {
    Machines machines;
    TestApi api;
    Path folder;
    private Process service;

    record TestPod(String name, String uid, NetworkNamespace network, String address) {
        boolean connects(String target, int port) {
            return Sockets.connects(network, Sockets.ANY, target, port);
        }
    }

    @BeforeAll
    void startNode(@TempDir Path temporary) throws IOException {
        folder = temporary;
        machines = new Machines();
        api = new TestApi(folder, machines.node);
        startService();
        awaitReady();
    }

    @AfterAll
    void removalLeavesNothingBehind() throws IOException, InterruptedException {
        try (Machines _ = machines;
                TestApi _ = api) {
            killService();
            assertThat(ServiceProcess.start(machines.node, folder, "remove").waitFor())
                    .as(log())
                    .isZero();
            assertThat(Machines.run(machines.node, "nft list ruleset; ip address; ip route"))
                    .doesNotContain("statemesh", "veth", "10.32.32.");
            assertThat(folder.resolve("state/bpf")).isEmptyDirectory();
        }
    }

    int connectionsPerSecond() {
        return ServiceProcess.CONNECTIONS_PER_SECOND;
    }

    void startService() throws IOException {
        service = ServiceProcess.start(machines.node, folder, "run", connectionsPerSecond());
        soon().until(() -> !service.isAlive()
                || Sockets.connects(machines.node, Sockets.ANY, Machines.NODE, NetworkService.STATUS_PORT));
        assertThat(service.isAlive()).as(log()).isTrue();
    }

    void killService() throws InterruptedException {
        service.destroyForcibly().waitFor();
    }

    void awaitReady() {
        soon().untilAsserted(() -> assertThat(page("/readyz")).as(log()).isEqualTo("ok"));
    }

    String log() throws IOException {
        return Files.readString(folder.resolve("service.log"));
    }

    /** A status page as a control machine reads it. */
    String page(String path) {
        return Sockets.exchange(
                        machines.mesh, Machines.NODE, NetworkService.STATUS_PORT, "GET " + path + " HTTP/1.0\r\n\r\n")
                .split("\r\n\r\n", 2)[1];
    }

    /** Creates a pod with the label {@code app: NAME}, and returns its UID. */
    String bind(String name, String node, String annotations) {
        return api.create("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %1$s, labels: {app: %1$s}, annotations: {%3$s}}
                spec: {nodeName: %2$s, automountServiceAccountToken: false, containers: [{name: main, image: none}]}
                """.formatted(name, node, annotations)).getMetadata().getUid();
    }

    TestPod pod(String name) throws IOException, InterruptedException {
        return connect(name, bind(name, "node-1", ""));
    }

    TestPod connect(String name, String uid) throws IOException, InterruptedException {
        NetworkNamespace network = machines.namespace(name);
        SystemProgram.Result added = add(network, uid);
        assertThat(added.succeeded()).as(added.output()).isTrue();
        return new TestPod(
                name,
                uid,
                network,
                new ObjectMapper()
                        .readTree(added.output())
                        .at("/ips/0/address")
                        .asText()
                        .replace("/32", ""));
    }

    SystemProgram.Result add(NetworkNamespace network, String uid) throws IOException, InterruptedException {
        ProcessBuilder plugin = new ProcessBuilder(folder + "/cni/bin/statemesh");
        plugin.environment()
                .putAll(Map.of(
                        "CNI_COMMAND",
                        "ADD",
                        "CNI_CONTAINERID",
                        uid.replace("-", ""),
                        "CNI_NETNS",
                        "/run/netns/" + network.name(),
                        "CNI_IFNAME",
                        "eth0",
                        "CNI_ARGS",
                        "IgnoreUnknown=1;K8S_POD_UID=" + uid));
        return SystemProgram.of(plugin).input("{\"type\": \"statemesh\"}").run();
    }

    /** Lets only the pod {@code client} connect to the pod {@code name}. */
    HasMetadata isolate(String name, String client) {
        return api.create("""
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: %1$s}
                spec: {podSelector: {matchLabels: {app: %1$s}}, ingress: [{from: [{podSelector: {matchLabels: {app: %2$s}}}]}]}
                """.formatted(name, client));
    }

    /** Creates a Service on port 443 with one endpoint. */
    void service(String name, String address, String endpoint) {
        service(name, address, endpoint, Machines.PORT);
    }

    void service(String name, String address, String endpoint, int port) {
        api.create("""
                apiVersion: v1
                kind: Service
                metadata: {name: %s}
                spec: {clusterIP: %s, ports: [{port: 443}]}
                """.formatted(name, address));
        api.create("""
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata: {name: %1$s-manual, labels: {kubernetes.io/service-name: %1$s}}
                addressType: IPv4
                endpoints: [{addresses: [%2$s]}]
                ports: [{port: %3$d}]
                """.formatted(name, endpoint, port));
    }

    List<String> events(TestPod pod) {
        return api.client.v1().events().inNamespace("default").list().getItems().stream()
                .filter(event -> pod.uid().equals(event.getInvolvedObject().getUid()))
                .map(Event::getMessage)
                .toList();
    }

    void awaitEvent(TestPod pod, String text) {
        soon().untilAsserted(() -> assertThat(events(pod)).anyMatch(message -> message.contains(text)));
    }

    static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(250)).atMost(Duration.ofMinutes(2));
    }
}
