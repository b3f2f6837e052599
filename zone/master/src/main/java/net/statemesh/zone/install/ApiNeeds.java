// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ZoneSettings;
import net.statemesh.zone.plan.gateway.GatewayApi;

/**
 * Checks that an API server offers the resources that the installation creates or that the base roles of masters,
 * routers and owners name. The zone's own and optional API groups are not required.
 */
public final class ApiNeeds {
    private static final String VERSION = "v1";
    /** The last three hold workloads, which owners only list. */
    private static final Set<String> NOT_NEEDED =
            Set.of(ApiGroup.GROUP, Roles.METRICS, GatewayApi.GROUP, "apps", "batch", "autoscaling");

    private ApiNeeds() {}

    /** Returns the missing resources as {@code resource (group/version)}. */
    public static List<String> missing(KubernetesClient client, ZoneSettings settings, List<HasMetadata> pods) {
        return byGroup(Stream.concat(ZoneManifests.all(settings).stream(), pods.stream())
                        .toList())
                .entrySet()
                .stream()
                .flatMap(each -> missing(client, each.getKey(), each.getValue()))
                .toList();
    }

    private static Stream<String> missing(KubernetesClient client, String groupVersion, Set<String> resources) {
        APIResourceList offered = client.getApiResources(groupVersion);
        List<String> names = offered == null
                ? List.of()
                : offered.getResources().stream().map(APIResource::getName).toList();
        return resources.stream()
                .filter(resource -> !names.contains(resource))
                .map(resource -> resource + " (" + groupVersion + ")");
    }

    private static Map<String, Set<String>> byGroup(List<HasMetadata> objects) {
        Map<String, Set<String>> needs = new TreeMap<>();
        objects.stream()
                .filter(object -> !object.getApiVersion().startsWith(ApiGroup.GROUP))
                .forEach(object -> needs.computeIfAbsent(object.getApiVersion(), group -> new TreeSet<>())
                        .add(object.getPlural()));
        Stream.of(Roles.master(), Roles.ingress(), Roles.projectOwner())
                .flatMap(role -> role.getRules().stream())
                .forEach(rule -> add(needs, rule));
        return needs;
    }

    private static void add(Map<String, Set<String>> needs, PolicyRule rule) {
        for (String group : rule.getApiGroups()) {
            if (!NOT_NEEDED.contains(group)) {
                needs.computeIfAbsent(group.isEmpty() ? VERSION : group + "/" + VERSION, each -> new TreeSet<>())
                        .addAll(rule.getResources());
            }
        }
    }
}
