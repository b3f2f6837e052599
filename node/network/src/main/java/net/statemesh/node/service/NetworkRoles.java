// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static net.statemesh.api.access.Rbac.clusterRole;
import static net.statemesh.api.access.Rbac.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * The read permissions that the Node authorizer of Kubernetes does not give to the network service and to the fallback
 * DNS servers.
 */
public final class NetworkRoles {
    /** The group of the DNS servers on control machines. */
    public static final String DNS_GROUP = "statemesh:dns";

    private static final String NAME = "statemesh-network";

    private NetworkRoles() {}

    public static List<HasMetadata> all() {
        return clusterRole(
                NAME,
                List.of("system:nodes", DNS_GROUP),
                watch("", "nodes", "namespaces", "services"),
                watch("discovery.k8s.io", "endpointslices"),
                watch("networking.k8s.io", "networkpolicies"));
    }
}
