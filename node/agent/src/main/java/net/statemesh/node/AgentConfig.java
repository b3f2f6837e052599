// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import net.statemesh.node.network.ZoneRanges;
import org.jspecify.annotations.Nullable;

/**
 * The JSON configuration of one agent.
 *
 * @param zone the zone's name
 * @param kubeconfig the credentials of {@code system:node:<nodeName>}
 * @param containerdSocket the Unix socket of this node's containerd
 * @param address this node's address in the zone's network
 * @param port the kubelet API's port, normally 10250
 * @param podCidr the range of this node's pods, for example {@code 10.64.1.0/24}
 * @param stateDirectory holds checkpoints, volumes and logs
 * @param certificate the kubelet API's server certificate for {@code key}
 * @param clientCa signs {@code CN=statemesh:api-server}, the only client that the kubelet API accepts
 * @param cniConfDirectory where containerd looks for the network configuration
 * @param cgroupParent the path of this node's pods below each cgroup hierarchy
 * @param memoryBytes the node's share of the machine's memory, or null for all
 * @param cpuMillis the node's share of the machine's CPU in millicores, or null for all
 * @param labels additional labels of the Node
 * @param registry the host and port of the zone's registry, whose images are private to their projects; empty if
 *     there is none
 */
public record AgentConfig(
        String nodeName,
        String zone,
        Path kubeconfig,
        Path containerdSocket,
        String address,
        int port,
        String podCidr,
        Path stateDirectory,
        Path certificate,
        Path key,
        Path clientCa,
        Path cniConfDirectory,
        String cgroupParent,
        @Nullable Long memoryBytes,
        @Nullable Integer cpuMillis,
        Map<String, String> labels,
        String registry) {
    private static final int MAX_PORT = 65_535;

    public AgentConfig {
        required("nodeName", nodeName);
        required("zone", zone);
        required("kubeconfig", kubeconfig);
        required("containerdSocket", containerdSocket);
        required("address", address);
        required("podCidr", podCidr);
        required("stateDirectory", stateDirectory);
        required("certificate", certificate);
        required("key", key);
        required("clientCa", clientCa);
        required("cniConfDirectory", cniConfDirectory);
        required("cgroupParent", cgroupParent);
        registry = registry == null ? "" : registry;
        labels = labels == null ? Map.of() : Map.copyOf(labels);
        if (port < 0 || port > MAX_PORT) {
            throw wrong("port", port, "1 to 65535, or 0 for a free one");
        }
        requirePodRange(podCidr);
        if (!cgroupParent.startsWith("/")) {
            throw wrong("cgroupParent", cgroupParent, "an absolute path such as /statemesh/node-1/pods");
        }
        if (memoryBytes != null && memoryBytes <= 0) {
            throw wrong("memoryBytes", memoryBytes, "a positive number of bytes, or null for the whole machine");
        }
        if (cpuMillis != null && cpuMillis <= 0) {
            throw wrong(
                    "cpuMillis",
                    cpuMillis,
                    "a positive number of thousandths of a core, or null for the whole machine");
        }
    }

    /** Creates a configuration for a zone without a registry. */
    public AgentConfig(
            String nodeName,
            String zone,
            Path kubeconfig,
            Path containerdSocket,
            String address,
            int port,
            String podCidr,
            Path stateDirectory,
            Path certificate,
            Path key,
            Path clientCa,
            Path cniConfDirectory,
            String cgroupParent,
            @Nullable Long memoryBytes,
            @Nullable Integer cpuMillis,
            Map<String, String> labels) {
        this(
                nodeName,
                zone,
                kubeconfig,
                containerdSocket,
                address,
                port,
                podCidr,
                stateDirectory,
                certificate,
                key,
                clientCa,
                cniConfDirectory,
                cgroupParent,
                memoryBytes,
                cpuMillis,
                labels,
                "");
    }

    private static void requirePodRange(String podCidr) {
        Ipv4Range pods = Ipv4Range.parse(podCidr)
                .filter(_ -> podCidr.contains("/"))
                .orElseThrow(() -> wrong("podCidr", podCidr, "an IPv4 range such as 10.64.1.0/24"));
        Ipv4Range services = ZoneRanges.ofServices(pods);
        if (services.contains(pods)) {
            throw wrong("podCidr", podCidr, "a range outside of " + services + ", which is for Services");
        }
    }

    public static AgentConfig read(Path file) {
        try {
            return Json.standard().readValue(file.toFile(), AgentConfig.class);
        } catch (IOException e) {
            if (e.getCause() instanceof StateMeshException known) {
                throw known;
            }
            throw new StateMeshException(
                    NodeErrors.CONFIGURATION,
                    "cannot read the agent's configuration " + file + ".",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("write it again: statemesh up"),
                    e);
        }
    }

    private static void required(String field, @Nullable Object value) {
        if (value == null || Objects.toString(value).isBlank()) {
            throw wrong(field, value, "a value");
        }
    }

    private static StateMeshException wrong(String field, @Nullable Object value, String accepted) {
        return new StateMeshException(
                NodeErrors.CONFIGURATION,
                "the agent's configuration has " + field + " = " + value + "; accepted: " + accepted + ".",
                List.of(),
                List.of());
    }
}
