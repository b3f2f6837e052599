// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.Rbac;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.identity.Subject;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.lab.Lab;
import net.statemesh.mesh.lab.Machine;
import net.statemesh.mesh.lab.Member;
import net.statemesh.node.egress.EgressGateway;

/** A node that requires egress through the zone, and two gateways, on a real mesh. Their Internet has no route out. */
public final class EgressLab implements AutoCloseable {
    public static final String SERVER = "203.0.113.9";
    static final String DENIED = "203.0.113.66";
    static final String PRIVATE = "172.16.7.7";

    public final Machine internet;
    public final List<Member> gateways;
    public final Member node;
    final TestApi api;
    private final Parts parts = new Parts();
    private final Path folder;
    private final Map<Member, String> processes = new HashMap<>();

    public EgressLab(Lab lab, Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        internet = lab.internet().router();
        internet.sh("for each in %s %s %s; do ip address add $each dev lo; done".formatted(SERVER, DENIED, PRIVATE));
        gateways = List.of(lab.control("first"), lab.control("second"));
        node = lab.node("node-1", lab.internet(), ServiceProcess.NODE.address(), ServiceProcess.NODE.pods());
        node.machine().sh("ip link delete pod");
        api = parts.keep(new TestApi(folder, network(node.machine())));
        install();
        operatorChooses("zone");
        Path resolver = Files.writeString(folder.resolve("resolv.conf"), "nameserver " + SERVER + "\n");
        for (Member member : List.of(gateways.getFirst(), gateways.getLast(), node)) {
            member.machine().sh("mount --bind " + resolver + " /etc/resolv.conf");
            if (!member.equals(node)) {
                member.machine()
                        .sh(
                                "cd /proc/sys/net/ipv4; echo 0 >ip_forward; for each in conf/smesh*; do test ! -d $each || echo 1 >$each/forwarding; done");
                api.relayFrom(network(member.machine()));
            }
            start(member);
        }
    }

    private void install() {
        api.issue("gateway", new Subject("gateway", SystemNames.INGRESS_GROUP));
        project(SystemNames.NAMESPACE, Map.of());
        Stream.concat(
                        EgressGateway.roles().stream(),
                        Rbac.clusterRole("router", List.of(SystemNames.INGRESS_GROUP), Rbac.watch("", "pods", "nodes"))
                                .stream())
                .forEach(object -> api.client.resource(object).create());
        api.client
                .resource(new ZoneSettings("test", "example.test", 443, 80, "").toConfigMap())
                .create();
        api.client
                .resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("node-1")
                        .endMetadata()
                        .withNewSpec()
                        .withPodCIDR(ServiceProcess.NODE.pods().toString())
                        .endSpec()
                        .build())
                .create();
    }

    public ConfigMap enable() {
        return api.client
                .resource(new EgressSettings(List.of(), List.of(Ipv4Range.of(DENIED))).toConfigMap())
                .create();
    }

    void operatorChooses(String egress) throws IOException {
        AtomicFile.write(
                folder.resolve(OperatorSettings.FILE),
                Json.bytes(Map.of("operator", Map.of("egress", egress))),
                AtomicFile.OWNER_ONLY);
    }

    void project(String name, Map<String, String> labels) {
        api.client
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withLabels(labels)
                        .endMetadata()
                        .build())
                .createOr(existing -> existing.update());
    }

    public boolean nodeIsReady() throws IOException, InterruptedException {
        return node.machine()
                .sh("printf 'GET /readyz HTTP/1.0\\r\\n\\r\\n' | socat -t 5 - TCP:%s:%s,connect-timeout=1 || true"
                        .formatted(node.address(), NetworkService.STATUS_PORT))
                .endsWith("ok");
    }

    /** Calls the CNI plugin as containerd does. The pod's network is {@code /run/netns/NAME} on the node. */
    public NetworkNamespace pod(String project, String name) throws IOException, InterruptedException {
        String uid = api.client
                .resource("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec: {nodeName: node-1, automountServiceAccountToken: false, containers: [{name: main, image: none}]}
                """.formatted(name))
                .inNamespace(project)
                .create()
                .getMetadata()
                .getUid();
        node.machine().sh("""
                ip netns add %1$s
                echo '{"type": "statemesh"}' | CNI_COMMAND=ADD CNI_CONTAINERID=%2$s CNI_NETNS=/run/netns/%1$s CNI_IFNAME=eth0 \
                  CNI_ARGS=K8S_POD_UID=%3$s %4$s/cni/bin/statemesh
                """.formatted(name, uid.replace("-", ""), uid, folder));
        return parts.keep(NetworkNamespace.at(node.machine().file("/run/netns/" + name)));
    }

    NetworkNamespace network(Machine machine) {
        return parts.keep(NetworkNamespace.at(machine.file("/proc/1/ns/net")));
    }

    void start(Member member) throws IOException, InterruptedException {
        processes.put(
                member,
                member.machine()
                        .spawn(
                                "%s/bin/java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData --enable-native-access=ALL-UNNAMED -cp '%s' %s %s %s"
                                        .formatted(
                                                System.getProperty("java.home"),
                                                System.getProperty("java.class.path"),
                                                EgressProcess.class.getName(),
                                                folder,
                                                member.address()),
                                member.log()));
    }

    void kill(Member member) throws IOException, InterruptedException {
        member.machine().sh("kill -9 " + processes.get(member));
    }

    @Override
    public void close() {
        parts.close();
    }
}
