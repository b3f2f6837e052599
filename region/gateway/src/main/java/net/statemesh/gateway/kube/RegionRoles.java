// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.kube;

import static net.statemesh.api.access.Rbac.clusterRole;
import static net.statemesh.api.access.Rbac.only;
import static net.statemesh.api.access.Rbac.role;
import static net.statemesh.api.access.Rbac.rule;
import static net.statemesh.api.access.Rbac.watch;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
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
    private static final String DISCOVERY = "discovery.k8s.io";

    private RegionRoles() {}

    /** Applies the roles, and names the region in the zone's settings. It can be repeated. */
    public static void install(KubernetesClient administrator, String region, String domain) {
        List<HasMetadata> objects = new ArrayList<>();
        objects.addAll(
                role(CertificateSecrets.NAMESPACE, NAME, GROUP, only(watch("", "secrets"), region + "." + domain)));
        objects.addAll(role(
                SystemNames.NAMESPACE,
                NAME + "-routers",
                SystemNames.INGRESS_GROUP,
                watchConfigMap(RegionalHosts.CONFIG_MAP)));
        objects.addAll(role(
                SystemNames.NAMESPACE,
                NAME,
                GROUP,
                rule("", "services", "create", "update", "delete"),
                rule(DISCOVERY, "endpointslices", "create", "update", "delete"),
                watchConfigMap(SystemNames.ZONE_CONFIG_MAP),
                updateConfigMap(RegionalHosts.CONFIG_MAP)));
        objects.addAll(clusterRole(
                NAME,
                List.of(GROUP),
                watch("", "nodes", "pods", "services"),
                watch(DISCOVERY, "endpointslices"),
                watch(ApiGroup.GROUP, "applications", "projects"),
                updateConfigMap(RegionNames.PEERS),
                watchConfigMap(PriceList.NAME)));
        objects.add(new ConfigMapBuilder()
                .withMetadata(metadata(RegionalHosts.CONFIG_MAP))
                .build());
        objects.add(new ConfigMapBuilder()
                .withMetadata(metadata(SystemNames.ZONE_CONFIG_MAP))
                .addToData(RegionNames.SETTING, region)
                .build());
        objects.forEach(object -> administrator
                .resource(object)
                .fieldManager(NAME)
                .forceConflicts()
                .serverSideApply());
    }

    private static ObjectMeta metadata(String name) {
        return new ObjectMetaBuilder()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(name)
                .build();
    }

    private static PolicyRule watchConfigMap(String name) {
        return only(watch("", "configmaps"), name);
    }

    private static PolicyRule updateConfigMap(String name) {
        return only(rule("", "configmaps", "list", "watch", "update"), name);
    }
}
