// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.access;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import java.util.List;

/** Builds the RBAC objects that grant permissions to groups. */
public final class Rbac {
    public static final String API_GROUP = "rbac.authorization.k8s.io";

    private Rbac() {}

    /** Returns a Role and a RoleBinding of the same name. */
    public static List<HasMetadata> role(String namespace, String name, String group, PolicyRule... rules) {
        ObjectMeta metadata =
                new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
        return List.of(
                new RoleBuilder().withMetadata(metadata).withRules(rules).build(),
                new RoleBindingBuilder()
                        .withMetadata(metadata)
                        .withNewRoleRef(API_GROUP, "Role", name)
                        .addNewSubject(API_GROUP, "Group", group, null)
                        .build());
    }

    /** Returns a ClusterRole and a ClusterRoleBinding of the same name. */
    public static List<HasMetadata> clusterRole(String name, List<String> groups, PolicyRule... rules) {
        ObjectMeta metadata = new ObjectMetaBuilder().withName(name).build();
        ClusterRoleBindingBuilder binding =
                new ClusterRoleBindingBuilder().withMetadata(metadata).withNewRoleRef(API_GROUP, "ClusterRole", name);
        groups.forEach(group -> binding.addNewSubject(API_GROUP, "Group", group, null));
        return List.of(
                new ClusterRoleBuilder().withMetadata(metadata).withRules(rules).build(), binding.build());
    }

    public static PolicyRule rule(String apiGroup, String resource, String... verbs) {
        return new PolicyRuleBuilder()
                .withApiGroups(apiGroup)
                .withResources(resource)
                .withVerbs(verbs)
                .build();
    }

    /** Returns the rule that an informer needs. */
    public static PolicyRule watch(String apiGroup, String... resources) {
        return new PolicyRuleBuilder()
                .withApiGroups(apiGroup)
                .withResources(resources)
                .withVerbs("list", "watch")
                .build();
    }

    /** Restricts a rule to the objects with these names. */
    public static PolicyRule only(PolicyRule rule, String... names) {
        return rule.edit().withResourceNames(names).build();
    }
}
