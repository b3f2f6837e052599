// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.datapath.policy.PolicyCases;
import net.statemesh.datapath.traffic.NetworkNamespace;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;

/** The network policy cases, applied with kubectl to real pods. Each namespace has one pod on each node of a {@link Wan}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WanPolicies extends PolicyCases {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PROPAGATION_TIMEOUT = Duration.ofSeconds(40);

    private final Zone zone;
    private Map<String, ObjectNode> applied = Map.of();
    private Reachability network;
    private Set<Reachability.Probe> reached = Set.of();

    WanPolicies(Zone zone) {
        this.zone = zone;
    }

    @AfterAll
    final void removePods() throws IOException {
        if (network != null) {
            network.close();
            namespaces().keySet().forEach(name -> kubectl("delete", "namespace", name, "--wait=false"));
        }
    }

    @Override
    protected final void build() {
        try {
            Map<String, ObjectNode> wanted = manifests();
            send(
                    "delete",
                    applied.keySet().stream()
                            .filter(key -> !wanted.containsKey(key))
                            .map(applied::get)
                            .toList());
            send(
                    "apply",
                    wanted.values().stream()
                            .filter(object -> !applied.containsValue(object))
                            .toList());
            applied = wanted;
            if (network == null) {
                network = new Reachability();
                pods().keySet().forEach(this::addPod);
                hosts().forEach(this::addHost);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected final void verify(Runnable assertions) {
        Awaitility.await()
                .pollInSameThread()
                .atMost(PROPAGATION_TIMEOUT)
                .pollDelay(Duration.ofMillis(300))
                .untilAsserted(() -> {
                    reached = network.measure(pods().keySet());
                    assertions.run();
                });
    }

    /** Hosts outside the zone have no route to pods. */
    @Override
    protected final boolean isSource(String name) {
        return pods().containsKey(name);
    }

    @Override
    protected final boolean reaches(String from, String to, String protocol, int port) {
        return reached.contains(new Reachability.Probe(from, to, protocol, port));
    }

    private Map<String, ObjectNode> manifests() {
        Map<String, ObjectNode> all = new LinkedHashMap<>();
        namespaces().forEach((name, labels) -> {
            all.put(name, object("Namespace", "/" + name, labels));
            all.put("account " + name, object("ServiceAccount", name + "/probe", Map.of()));
        });
        String image = "10." + Wan.network(zone) + ".0.2:5000/statemesh/pause:1";
        pods().forEach((name, group) -> {
            ObjectNode pod = object("Pod", name, group.labels());
            ArrayNode ports = pod.putObject("spec")
                    .put("nodeName", "node-" + (1 + all.size() % 3))
                    .put("serviceAccountName", "probe")
                    .putArray("containers")
                    .addObject()
                    .put("name", "main")
                    .put("image", image)
                    .putArray("ports");
            group.ports()
                    .forEach((port, number) -> ports.addObject()
                            .put("protocol", prefix(port))
                            .put("name", lastPart(port))
                            .put("containerPort", number));
            all.put("pod " + name, pod);
        });
        policies().forEach((name, policy) -> all.put("policy " + name, JSON.valueToTree(policy)));
        return all;
    }

    private static ObjectNode object(String kind, String name, Map<String, String> labels) {
        return JSON.valueToTree(Map.of(
                "apiVersion",
                "v1",
                "kind",
                kind,
                "metadata",
                Map.of("namespace", prefix(name), "name", lastPart(name), "labels", labels)));
    }

    private void send(String verb, List<ObjectNode> objects) throws IOException {
        if (!objects.isEmpty()) {
            Path file = zone.home().resolve("policy-case.json");
            JSON.writeValue(file.toFile(), Map.of("apiVersion", "v1", "kind", "List", "items", objects));
            kubectl(verb, "-f", file.toString(), verb.equals("apply") ? "--server-side" : "--wait=false");
        }
    }

    private void addPod(String name) {
        JsonNode status = Shell.json(kubectl(
                        "wait",
                        "-n",
                        prefix(name),
                        "pod/" + lastPart(name),
                        "--for=condition=Ready",
                        "--timeout=3m",
                        "-o",
                        "json"))
                .path("status");
        String container =
                lastPart(status.at("/containerStatuses/0/containerID").asText());
        String cgroupFile = new Shell()
                .run("sh", "-c", "grep -ls " + container + " /proc/[0-9]*/cgroup")
                .out()
                .strip();
        network.add(
                name,
                NetworkNamespace.at(Path.of(cgroupFile).resolveSibling("ns/net")),
                status.path("podIP").asText());
    }

    /** The routers reach out/N through the address 20N on the zone's bridge. */
    private void addHost(String name, String address) {
        NetworkNamespace host = new NetworkNamespace("out" + Wan.network(zone) + "-" + lastPart(name));
        NetworkNamespace.script("""
                ip link add %1$s up address fe:00:00:00:01:0%3$s master sm%2$s type veth peer name eth0 netns %1$s
                ip -n %1$s link set eth0 up
                ip -n %1$s address add 10.%2$s.0.20%3$s/24 dev eth0
                ip -n %1$s address add %4$s dev eth0
                """.formatted(host.name(), Wan.network(zone), lastPart(name), address));
        network.add(name, host, address);
    }

    private String kubectl(String... arguments) {
        return zone.admin().kubectl(arguments).succeeded();
    }

    private static String prefix(String path) {
        return path.substring(0, path.indexOf('/'));
    }

    private static String lastPart(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
