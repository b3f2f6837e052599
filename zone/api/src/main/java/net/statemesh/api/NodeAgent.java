// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import java.util.Optional;

/** Identifies what runs a node's pods: StateMesh's agent or another kubelet. */
public final class NodeAgent {
    /** The kubelet version that StateMesh's agent reports. */
    public static final String VERSION = "v1.32.0-statemesh";

    private static final String OWN = "-statemesh";
    private static final int MAX_PORT = 65_535;

    /** The IP address and TCP port of a kubelet's API. */
    public record Address(String host, int port) {
        /** Returns {@code HOST:PORT}, with brackets around an IPv6 address. */
        @Override
        public String toString() {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    private NodeAgent() {}

    /**
     * Whether StateMesh's agent runs the node. That agent sends heartbeats itself and writes the Node's status only
     * when it changes, so the master must update the status when the agent stops reporting. For other kubelets,
     * Kubernetes does that.
     */
    public static boolean runs(Node node) {
        return kubelet(node).endsWith(OWN);
    }

    /** Returns empty until the kubelet has reported its address. */
    public static Optional<Address> address(Node node) {
        NodeStatus status = node.getStatus();
        if (status == null
                || status.getDaemonEndpoints() == null
                || status.getDaemonEndpoints().getKubeletEndpoint() == null) {
            return Optional.empty();
        }
        Integer port = status.getDaemonEndpoints().getKubeletEndpoint().getPort();
        if (port == null || port < 0 || port > MAX_PORT) {
            return Optional.empty(); // The API server accepts any number from a node.
        }
        return status.getAddresses().stream()
                .filter(address -> "InternalIP".equals(address.getType()))
                .map(address -> new Address(address.getAddress(), port))
                .findFirst();
    }

    /** Returns the kubelet's version, or an empty string until it is reported. */
    public static String kubelet(Node node) {
        return node.getStatus() == null
                        || node.getStatus().getNodeInfo() == null
                        || node.getStatus().getNodeInfo().getKubeletVersion() == null
                ? ""
                : node.getStatus().getNodeInfo().getKubeletVersion();
    }
}
