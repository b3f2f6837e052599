// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import static net.statemesh.api.access.Rbac.clusterRole;
import static net.statemesh.api.access.Rbac.only;
import static net.statemesh.api.access.Rbac.role;
import static net.statemesh.api.access.Rbac.rule;
import static net.statemesh.api.access.Rbac.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.price.PriceList;

/** The namespace and the permissions that a metered zone needs. */
public final class MeteringObjects {
    public static final String BILLING_GROUP = "statemesh:billing";

    private MeteringObjects() {}

    public static List<HasMetadata> all() {
        PolicyRule readPrices = only(configMaps("get"), PriceList.NAME);
        PolicyRule checkpoint = only(configMaps("get", "update"), Checkpoint.NAME);
        return Stream.of(
                        List.<HasMetadata>of(new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(PriceList.NAMESPACE)
                                .endMetadata()
                                .build()),
                        role(PriceList.NAMESPACE, "prices", "system:authenticated", readPrices),
                        role(
                                PriceList.NAMESPACE,
                                "master",
                                SystemNames.MASTERS_GROUP,
                                configMaps("create"),
                                checkpoint),
                        role(PriceList.NAMESPACE, "router", SystemNames.INGRESS_GROUP, configMaps("create")),
                        role(PriceList.NAMESPACE, "collector", BILLING_GROUP, configMaps("get", "list", "delete")),
                        clusterRole(
                                PriceList.NAMESPACE + "-master",
                                List.of(SystemNames.MASTERS_GROUP),
                                watch("", "nodes", "pods"),
                                watch(ApiGroup.GROUP, "projects", "applications", "volumes")),
                        clusterRole(PriceList.NAMESPACE + "-collector", List.of(BILLING_GROUP), watch("", "nodes")))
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

    private static PolicyRule configMaps(String... verbs) {
        return rule("", "configmaps", verbs);
    }
}
