// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.plan.gateway.GatewayApi;
import org.jspecify.annotations.Nullable;

/** Watches the Gateway API's objects, starting as soon as their CRDs are installed. */
final class GatewayObjects implements AutoCloseable {
    private static final long NO_RESYNC = 0;
    private static final String BY_GATEWAY = "gateway";
    private static final String API = GatewayApi.GROUP + "/" + GatewayApi.VERSION;
    private static final List<String> KINDS = List.of(
            GatewayApi.CLASS,
            GatewayApi.GATEWAY,
            GatewayApi.HTTP_ROUTE,
            GatewayApi.GRPC_ROUTE,
            GatewayApi.BACKEND_TLS_POLICY);

    private final KubernetesClient client;
    private final Map<String, Watched> kinds = new ConcurrentHashMap<>();

    private record Watched(ResourceDefinitionContext type, SharedIndexInformer<GenericKubernetesResource> informer) {}

    GatewayObjects(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Starts watching the kinds whose CRDs were installed since the last call.
     *
     * @param touched receives every change, including status changes
     * @param changed receives added and deleted objects, and both versions of one whose spec changed
     * @param listed called when a kind has synced
     */
    void look(
            Consumer<GenericKubernetesResource> touched, Consumer<GenericKubernetesResource> changed, Runnable listed) {
        APIResourceList offered = kinds.size() == KINDS.size() ? null : client.getApiResources(API);
        Map<String, Watched> found = new HashMap<>();
        for (APIResource resource : offered == null ? List.<APIResource>of() : offered.getResources()) {
            if (KINDS.contains(resource.getKind())
                    && !resource.getName().contains("/")
                    && !kinds.containsKey(resource.getKind())) {
                ResourceDefinitionContext type = ResourceDefinitionContext.fromApiResource(API, resource);
                SharedIndexInformer<GenericKubernetesResource> informer =
                        client.genericKubernetesResources(type).inAnyNamespace().runnableInformer(NO_RESYNC);
                informer.exceptionHandler((_, _) -> true);
                informer.addIndexers(Map.of(BY_GATEWAY, this::gatewaysOf));
                informer.addEventHandler(ChangeHandler.of(touched, touched));
                informer.addEventHandler(ChangeHandler.comparing(
                        (before, now) -> {
                            if (before == null || !Objects.equals(spec(before), spec(now))) {
                                Stream.of(before, now).filter(Objects::nonNull).forEach(changed);
                            }
                        },
                        changed));
                found.put(resource.getKind(), new Watched(type, informer));
            }
        }
        // All kinds are registered first, so that no route is planned before its policies are known.
        kinds.putAll(found);
        for (Watched each : found.values()) {
            var _ = each.informer().start().whenComplete((_, _) -> listed.run());
        }
    }

    /** Returns whether this kind has synced. */
    boolean knows(String kind) {
        Watched watched = kinds.get(kind);
        return watched != null && watched.informer().hasSynced();
    }

    Stream<GenericKubernetesResource> all() {
        return kinds.values().stream().flatMap(watched -> watched.informer().getStore().list().stream());
    }

    Stream<GenericKubernetesResource> all(String kind) {
        return Stream.ofNullable(kinds.get(kind)).flatMap(watched -> watched.informer().getStore().list().stream());
    }

    /** Whether all BackendTLSPolicies are known, which includes a cluster without that CRD. */
    boolean knowsPolicies() {
        return !kinds.containsKey(GatewayApi.BACKEND_TLS_POLICY) || knows(GatewayApi.BACKEND_TLS_POLICY);
    }

    Stream<GenericKubernetesResource> policiesIn(String namespace) {
        return indexed(List.of(GatewayApi.BACKEND_TLS_POLICY), Cache.NAMESPACE_INDEX, namespace);
    }

    /** Returns the routes of a Gateway, given as {@code namespace/name}. */
    Stream<GenericKubernetesResource> routesOf(String gateway) {
        return indexed(GatewayApi.ROUTES, BY_GATEWAY, gateway);
    }

    Stream<GenericKubernetesResource> routesIn(String namespace) {
        return indexed(GatewayApi.ROUTES, Cache.NAMESPACE_INDEX, namespace);
    }

    private Stream<GenericKubernetesResource> indexed(List<String> wanted, String index, String key) {
        return wanted.stream()
                .map(kinds::get)
                .filter(Objects::nonNull)
                .flatMap(watched -> ConsistentIndex.read(watched.informer().getIndexer(), index, key).stream());
    }

    /** Returns the route's parent Gateways as {@code namespace/name}. */
    List<String> gatewaysOf(GenericKubernetesResource route) {
        JsonNode tree = tree(route);
        return tree.at("/spec/parentRefs")
                .valueStream()
                .flatMap(parent -> GatewayApi.gatewayOf(tree, parent).stream())
                .toList();
    }

    private static @Nullable Object spec(GenericKubernetesResource object) {
        return object.getAdditionalProperties().get("spec");
    }

    /** Finds an object by {@code namespace/name}, or a class by name. */
    Optional<JsonNode> find(String kind, String key) {
        return Optional.ofNullable(kinds.get(kind))
                .map(watched -> watched.informer().getStore().getByKey(key))
                .map(this::tree);
    }

    JsonNode tree(GenericKubernetesResource object) {
        return client.getKubernetesSerialization().convertValue(object, JsonNode.class);
    }

    void createClass(String name) {
        GenericKubernetesResource own = new GenericKubernetesResourceBuilder()
                .withApiVersion(API)
                .withKind(GatewayApi.CLASS)
                .withMetadata(ObjectMetadata.named(name))
                .addToAdditionalProperties("spec", Map.of("controllerName", GatewayApi.CONTROLLER))
                .build();
        resource(own).create();
    }

    /** Writes the status if it differs. Fails with a conflict if the object has changed. */
    void writeStatus(JsonNode object, JsonNode status) {
        if (!status.equals(object.path("status"))) {
            JsonNode changed = object.<ObjectNode>deepCopy().set("status", status);
            resource(client.getKubernetesSerialization().convertValue(changed, GenericKubernetesResource.class))
                    .updateStatus();
        }
    }

    private Resource<GenericKubernetesResource> resource(GenericKubernetesResource object) {
        return client.genericKubernetesResources(
                        Objects.requireNonNull(kinds.get(object.getKind())).type())
                .resource(object);
    }

    @Override
    public void close() {
        kinds.values().forEach(watched -> watched.informer().stop());
    }
}
