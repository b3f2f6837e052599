// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import java.util.List;

/**
 * The read permissions that the Node authorizer of Kubernetes does not give to the network service and to the fallback
 * DNS servers.
 */
public final class NetworkRoles {
    /** The group of the DNS servers on control machines. */
    public static final String DNS_GROUP = "statemesh:dns";

    private static final String NAME = "statemesh-network";
    private static final String RBAC = "rbac.authorization.k8s.io";

    private NetworkRoles() {}

    public static List<HasMetadata> all() {
        return List.of(
                new ClusterRoleBuilder()
                        .withNewMetadata()
                        .withName(NAME)
                        .endMetadata()
                        .withRules(
                                watch("", "nodes", "namespaces", "services"),
                                watch("discovery.k8s.io", "endpointslices"),
                                watch("networking.k8s.io", "networkpolicies"))
                        .build(),
                new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName(NAME)
                        .endMetadata()
                        .withNewRoleRef(RBAC, "ClusterRole", NAME)
                        .addNewSubject(RBAC, "Group", "system:nodes", null)
                        .addNewSubject(RBAC, "Group", DNS_GROUP, null)
                        .build());
    }

    private static PolicyRule watch(String group, String... resources) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resources)
                .withVerbs("list", "watch")
                .build();
    }
}
