// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.gateway.GatewayApi;
import net.statemesh.zone.plan.gateway.References;

/**
 * Looks up what routes refer to. CA bundles are polled, so that the master does not need to watch every ConfigMap of
 * the cluster.
 */
final class GatewayReferences implements References {
    private final KubernetesClient client;
    private final ZoneCache cache;
    private final GatewayObjects objects;
    private final Supplier<ZoneSettings> zone;
    private final Map<ObjectKey, Optional<String>> bundles = new ConcurrentHashMap<>();

    GatewayReferences(KubernetesClient client, ZoneCache cache, GatewayObjects objects, Supplier<ZoneSettings> zone) {
        this.client = client;
        this.cache = cache;
        this.objects = objects;
        this.zone = zone;
    }

    /**
     * Forgets the bundles that nothing refers to, reads the others again, and calls back for each one that has changed.
     */
    void refresh(Runnable changed) {
        if (bundles.isEmpty()) {
            return;
        }
        Set<ObjectKey> inUse = Stream.of(GatewayApi.GATEWAY, GatewayApi.BACKEND_TLS_POLICY)
                .flatMap(objects::all)
                .flatMap(object -> objects.tree(object).path("spec").findValues("caCertificateRefs").stream()
                        .flatMap(JsonNode::valueStream)
                        .map(ref -> new ObjectKey(
                                object.getMetadata().getNamespace(),
                                ref.path("name").asText())))
                .collect(Collectors.toSet());
        bundles.keySet().retainAll(inUse);
        for (ObjectKey key : List.copyOf(bundles.keySet())) {
            Optional<String> current = read(key);
            if (!current.equals(bundles.put(key, current))) {
                changed.run();
            }
        }
    }

    @Override
    public Optional<String> caBundle(String namespace, String configMap) {
        return Hostnames.isDnsName(configMap)
                ? bundles.computeIfAbsent(new ObjectKey(namespace, configMap), this::read)
                : Optional.empty();
    }

    private Optional<String> read(ObjectKey key) {
        return Optional.ofNullable(client.configMaps()
                        .inNamespace(key.namespace())
                        .withName(key.name())
                        .get())
                .map(found -> found.getData().get("ca.crt"));
    }

    @Override
    public Optional<Service> service(String namespace, String name) {
        return Optional.ofNullable(cache.everyService().find(namespace, name));
    }

    @Override
    public List<JsonNode> backendTlsPolicies(String namespace) {
        return objects.policiesIn(namespace).map(objects::tree).toList();
    }

    @Override
    public List<JsonNode> routes(String namespace) {
        return objects.routesIn(namespace).map(objects::tree).toList();
    }

    @Override
    public int httpsPort() {
        return zone.get().httpsPort();
    }
}
