// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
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
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.price.PriceList;

/** The namespace and the permissions that a metered zone needs. */
public final class MeteringObjects {
    public static final String BILLING_GROUP = "statemesh:billing";

    private static final String RBAC = "rbac.authorization.k8s.io";

    private MeteringObjects() {}

    public static List<HasMetadata> all() {
        PolicyRule readPrices =
                configMaps("get").edit().withResourceNames(PriceList.NAME).build();
        PolicyRule checkpoint = configMaps("get", "update")
                .edit()
                .withResourceNames(Checkpoint.NAME)
                .build();
        return Stream.of(
                        List.<HasMetadata>of(new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(PriceList.NAMESPACE)
                                .endMetadata()
                                .build()),
                        role("prices", "system:authenticated", readPrices),
                        role("master", SystemNames.MASTERS_GROUP, configMaps("create"), checkpoint),
                        role("router", SystemNames.INGRESS_GROUP, configMaps("create")),
                        role("collector", BILLING_GROUP, configMaps("get", "list", "delete")),
                        clusterRole(
                                "master",
                                SystemNames.MASTERS_GROUP,
                                watch("", "nodes", "pods"),
                                watch(ApiGroup.GROUP, "projects", "applications", "volumes")),
                        clusterRole("collector", BILLING_GROUP, watch("", "nodes")))
                .flatMap(List::stream)
                .toList();
    }

    /** The ConfigMap whose existence turns metering on. */
    public static ConfigMap prices(PriceList list) {
        return new ConfigMapBuilder()
                .withMetadata(named(PriceList.NAME))
                .withData(list.data())
                .build();
    }

    static ObjectMeta named(String name) {
        return new ObjectMetaBuilder()
                .withNamespace(PriceList.NAMESPACE)
                .withName(name)
                .build();
    }

    private static List<HasMetadata> role(String name, String group, PolicyRule... rules) {
        return List.of(
                new RoleBuilder().withMetadata(named(name)).withRules(rules).build(),
                new RoleBindingBuilder()
                        .withMetadata(named(name))
                        .withNewRoleRef(RBAC, "Role", name)
                        .addNewSubject(RBAC, "Group", group, null)
                        .build());
    }

    private static List<HasMetadata> clusterRole(String user, String group, PolicyRule... rules) {
        ObjectMeta name = new ObjectMetaBuilder()
                .withName(PriceList.NAMESPACE + "-" + user)
                .build();
        return List.of(
                new ClusterRoleBuilder().withMetadata(name).withRules(rules).build(),
                new ClusterRoleBindingBuilder()
                        .withMetadata(name)
                        .withNewRoleRef(RBAC, "ClusterRole", name.getName())
                        .addNewSubject(RBAC, "Group", group, null)
                        .build());
    }

    private static PolicyRule configMaps(String... verbs) {
        return new PolicyRuleBuilder()
                .withApiGroups("")
                .withResources("configmaps")
                .withVerbs(verbs)
                .build();
    }

    private static PolicyRule watch(String group, String... resources) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resources)
                .withVerbs("list", "watch")
                .build();
    }
}
