// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import static net.statemesh.api.access.Rbac.clusterRole;
import static net.statemesh.api.access.Rbac.role;
import static net.statemesh.api.access.Rbac.rule;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.node.NodeGrant;

/** The namespace of the grants, and the permissions that enrollment and enrolled nodes need. */
public final class GrantRoles {
    public static final String NAMESPACE = "statemesh-grants";
    public static final String ENROLLMENT_GROUP = "statemesh:enrollment";
    /** The group of the mesh service on control machines. */
    public static final String MESH_GROUP = "statemesh:mesh";

    /** The audience of the tokens from which a kubelet's credential provider learns the name of a pod. */
    public static final String REGISTRY_AUDIENCE = "statemesh-registry";

    private GrantRoles() {}

    public static List<HasMetadata> all() {
        List<HasMetadata> all = new ArrayList<>();
        all.add(new NamespaceBuilder()
                .withNewMetadata()
                .withName(NAMESPACE)
                .endMetadata()
                .build());
        all.addAll(configMapsRole(NAMESPACE, MESH_GROUP, "get", "list", "watch", "update"));
        all.addAll(configMapsRole(NAMESPACE, ENROLLMENT_GROUP, "get", "list", "watch", "create", "update", "delete"));
        all.addAll(role(
                NAMESPACE,
                "statemesh-node-webhooks",
                ENROLLMENT_GROUP,
                rule("", "secrets", "create", "patch", "delete")));
        all.addAll(configMapsRole(SystemNames.NAMESPACE, ENROLLMENT_GROUP, "get"));
        all.addAll(role(
                SystemNames.NAMESPACE,
                "statemesh-edge-addresses",
                ENROLLMENT_GROUP,
                rule("", "configmaps", "update")
                        .edit()
                        .withResourceNames(SystemNames.ZONE_CONFIG_MAP)
                        .build()));
        all.add(new LeaseBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.EDGE_HEALTH)
                .endMetadata()
                .build());
        all.addAll(role(
                SystemNames.NAMESPACE,
                "statemesh-edge-health",
                NodeGrant.EDGE_GROUP,
                rule("coordination.k8s.io", "leases", "patch")
                        .edit()
                        .withResourceNames(SystemNames.EDGE_HEALTH)
                        .build()));
        all.addAll(clusterRole(
                "statemesh-enrollment",
                List.of(ENROLLMENT_GROUP),
                rule("", "nodes", "get", "list", "create", "delete"),
                rule(ApiGroup.GROUP, "volumes", "list"),
                rule("", "pods", "list", "delete")));
        all.addAll(clusterRole(
                "statemesh-image-pulls",
                List.of("system:nodes"),
                rule("", REGISTRY_AUDIENCE, "request-serviceaccounts-token-audience")));
        return all;
    }

    private static List<HasMetadata> configMapsRole(String namespace, String group, String... verbs) {
        return role(namespace, group.replace(':', '-'), group, rule("", "configmaps", verbs));
    }
}
