// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.kube;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.RegionalHosts;

/** The permissions of the region service, and the routers' permission to read its result. */
public final class RegionRoles {
    /** The group in the service's certificate. */
    public static final String GROUP = "statemesh:region";

    private static final String NAME = "statemesh-region";
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String DISCOVERY = "discovery.k8s.io";

    private RegionRoles() {}

    /** Applies the roles, and names the region in the zone's settings. It can be repeated. */
    public static void install(KubernetesClient administrator, String region, String domain) {
        List<HasMetadata> objects = new ArrayList<>(List.of(
                new ClusterRoleBuilder()
                        .withNewMetadata()
                        .withName(NAME)
                        .endMetadata()
                        .withRules(
                                watch("", "nodes", "pods", "services").build(),
                                watch(DISCOVERY, "endpointslices").build(),
                                watch(ApiGroup.GROUP, "applications", "projects")
                                        .build(),
                                configMap(RegionNames.PEERS)
                                        .addToVerbs("update")
                                        .build(),
                                configMap(PriceList.NAME).build())
                        .build(),
                new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName(NAME)
                        .endMetadata()
                        .withNewRoleRef(RBAC, "ClusterRole", NAME)
                        .addNewSubject(RBAC, "Group", GROUP, null)
                        .build(),
                new ConfigMapBuilder()
                        .withMetadata(metadata(RegionalHosts.CONFIG_MAP))
                        .build(),
                new ConfigMapBuilder()
                        .withMetadata(metadata(SystemNames.ZONE_CONFIG_MAP))
                        .addToData(RegionNames.SETTING, region)
                        .build()));
        objects.addAll(
                0,
                role(
                        metadata(NAME),
                        GROUP,
                        write("", "services"),
                        write(DISCOVERY, "endpointslices"),
                        configMap(SystemNames.ZONE_CONFIG_MAP).build(),
                        configMap(RegionalHosts.CONFIG_MAP).addToVerbs("update").build()));
        objects.addAll(
                0,
                role(
                        metadata(NAME + "-routers"),
                        SystemNames.INGRESS_GROUP,
                        configMap(RegionalHosts.CONFIG_MAP).build()));
        objects.addAll(
                0,
                role(
                        metadata(NAME)
                                .edit()
                                .withNamespace(CertificateSecrets.NAMESPACE)
                                .build(),
                        GROUP,
                        watch("", "secrets")
                                .withResourceNames(region + "." + domain)
                                .build()));
        objects.forEach(object -> administrator
                .resource(object)
                .fieldManager(NAME)
                .forceConflicts()
                .serverSideApply());
    }

    private static List<HasMetadata> role(ObjectMeta metadata, String group, PolicyRule... rules) {
        return List.of(
                new RoleBuilder().withMetadata(metadata).withRules(rules).build(),
                new RoleBindingBuilder()
                        .withMetadata(metadata)
                        .withNewRoleRef(RBAC, "Role", metadata.getName())
                        .addNewSubject(RBAC, "Group", group, null)
                        .build());
    }

    private static ObjectMeta metadata(String name) {
        return new ObjectMetaBuilder()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(name)
                .build();
    }

    private static PolicyRuleBuilder configMap(String name) {
        return watch("", "configmaps").withResourceNames(name);
    }

    private static PolicyRule write(String group, String resource) {
        return watch(group, resource).withVerbs("create", "update", "delete").build();
    }

    private static PolicyRuleBuilder watch(String group, String... resources) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resources)
                .withVerbs("list", "watch");
    }
}
