// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.SystemNames;

/** The namespace of the grants, and the permissions that enrollment and enrolled nodes need. */
public final class GrantRoles {
    public static final String NAMESPACE = "statemesh-grants";
    public static final String ENROLLMENT_GROUP = "statemesh:enrollment";
    /** The group of the mesh service on control machines. */
    public static final String MESH_GROUP = "statemesh:mesh";

    /** The audience of the tokens from which a kubelet's credential provider learns the name of a pod. */
    public static final String REGISTRY_AUDIENCE = "statemesh-registry";

    private static final String RBAC = "rbac.authorization.k8s.io";

    private GrantRoles() {}

    public static List<HasMetadata> all() {
        List<HasMetadata> all = new ArrayList<>();
        all.add(new NamespaceBuilder()
                .withNewMetadata()
                .withName(NAMESPACE)
                .endMetadata()
                .build());
        all.addAll(role(NAMESPACE, MESH_GROUP, rule("configmaps", "get", "list", "watch", "update")));
        all.addAll(role(
                NAMESPACE, ENROLLMENT_GROUP, rule("configmaps", "get", "list", "watch", "create", "update", "delete")));
        all.addAll(role(SystemNames.NAMESPACE, ENROLLMENT_GROUP, rule("configmaps", "get")));
        all.addAll(clusterRole(
                "statemesh-enrollment",
                ENROLLMENT_GROUP,
                rule("nodes", "get", "create", "delete"),
                rule("pods", "list", "delete")));
        all.addAll(clusterRole(
                "statemesh-image-pulls",
                "system:nodes",
                rule(REGISTRY_AUDIENCE, "request-serviceaccounts-token-audience")));
        return all;
    }

    private static List<HasMetadata> clusterRole(String name, String group, PolicyRule... rules) {
        ObjectMeta metadata = named(name).build();
        return List.of(
                new ClusterRoleBuilder().withMetadata(metadata).withRules(rules).build(),
                new ClusterRoleBindingBuilder()
                        .withMetadata(metadata)
                        .withNewRoleRef(RBAC, "ClusterRole", name)
                        .addNewSubject(RBAC, "Group", group, null)
                        .build());
    }

    private static List<HasMetadata> role(String namespace, String group, PolicyRule rule) {
        ObjectMeta name = named(group).withNamespace(namespace).build();
        return List.of(
                new RoleBuilder().withMetadata(name).withRules(rule).build(),
                new RoleBindingBuilder()
                        .withMetadata(name)
                        .withNewRoleRef(RBAC, "Role", name.getName())
                        .addNewSubject(RBAC, "Group", group, null)
                        .build());
    }

    private static ObjectMetaBuilder named(String group) {
        return new ObjectMetaBuilder().withName(group.replace(':', '-'));
    }

    private static PolicyRule rule(String resource, String... verbs) {
        return new PolicyRuleBuilder()
                .withApiGroups("")
                .withResources(resource)
                .withVerbs(verbs)
                .build();
    }
}
