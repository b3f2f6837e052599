// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.daemon.Daemon;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.gateway.GatewayApi;
import net.statemesh.zone.plan.gateway.GatewayStatus;
import net.statemesh.zone.plan.gateway.RoutePlan;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;

/** Keeps an Ingress for each route of the Gateway API that a Gateway of the zone takes, and the status of routes, Gateways and classes. */
public final class GatewayController implements AutoCloseable {
    /** For the definitions, which a cluster may get at any time, and for other settings. */
    private static final Duration LOOKS = Duration.ofSeconds(10);

    private static final long NO_RESYNC = 0;

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Supplier<ZoneSettings> zone;
    private final InstantSource clock;
    private final GatewayObjects objects;
    private final SharedIndexInformer<Service> services;
    private final WorkQueue<Key> queue = new WorkQueue<>();
    private final Workers<Key> worker;
    private final Daemon looks;
    private final AtomicBoolean watchesServices = new AtomicBoolean();
    private volatile @Nullable ZoneSettings judgedBy;

    /** @param name with its namespace before it, where it has one */
    private record Key(String kind, String name) {}

    /** Starts at once; the cache must have seen the whole zone. */
    public GatewayController(
            KubernetesClient client, ZoneCache cache, Supplier<ZoneSettings> zone, InstantSource clock) {
        this.client = client;
        this.cache = cache;
        this.zone = zone;
        this.clock = clock;
        objects = new GatewayObjects(client);
        services = client.services().inAnyNamespace().runnableInformer(NO_RESYNC);
        services.exceptionHandler((_, _) -> true);
        Consumer<Service> service = changed -> addRoutesIn(changed.getMetadata().getNamespace());
        services.addEventHandler(ChangeHandler.of(service, service));
        cache.namespaces()
                .addEventHandler(ChangeHandler.of(
                        changed -> addRoutesIn(changed.getMetadata().getName()), _ -> {}));
        cache.ingresses().addEventHandler(ChangeHandler.of(this::addRoutesBeside, this::addRoutesBeside));
        worker = Workers.start("gateway", 1, queue, this::reconcile);
        looks = Daemon.start("gateway-api", Set.of(KubernetesClientException.class), this::look);
    }

    private Duration look() {
        objects.look(this::changed, this::addAll);
        ZoneSettings before = judgedBy;
        if (before != null && !before.equals(zone.get())) {
            judgedBy = zone.get();
            addAll();
        }
        return LOOKS;
    }

    private void changed(GenericKubernetesResource object) {
        String name = Cache.metaNamespaceKeyFunc(object);
        queue.add(new Key(object.getKind(), name));
        switch (object.getKind()) {
            case GatewayApi.CLASS -> addAll();
            case GatewayApi.GATEWAY -> routesOf(name).forEach(this::add);
            default -> gatewaysOf(object).forEach(gateway -> queue.add(new Key(GatewayApi.GATEWAY, gateway)));
        }
    }

    private Stream<GenericKubernetesResource> routes() {
        return GatewayApi.ROUTES.stream().map(objects::all).flatMap(List::stream);
    }

    private Stream<GenericKubernetesResource> routesOf(String gateway) {
        return routes().filter(route -> gatewaysOf(route).anyMatch(gateway::equals));
    }

    private Stream<String> gatewaysOf(GenericKubernetesResource route) {
        JsonNode tree = objects.tree(route);
        return tree.at("/spec/parentRefs").valueStream().flatMap(parent -> GatewayApi.gatewayOf(tree, parent).stream());
    }

    private void add(GenericKubernetesResource object) {
        queue.add(new Key(object.getKind(), Cache.metaNamespaceKeyFunc(object)));
    }

    private void addRoutesIn(String namespace) {
        routes().filter(route -> route.getMetadata().getNamespace().equals(namespace))
                .forEach(this::add);
    }

    /** Its own route may be gone; the others may have waited for its name or for one of its paths. */
    private void addRoutesBeside(Ingress ingress) {
        String namespace = ingress.getMetadata().getNamespace();
        RoutePlan.routeOf(ingress)
                .ifPresent(route ->
                        queue.add(new Key(route.getKind(), Cache.namespaceKeyFunc(namespace, route.getName()))));
        addRoutesIn(namespace);
    }

    private void addAll() {
        queue.add(new Key(GatewayApi.CLASS, IngressClasses.NAME));
        Stream.of(objects.all(GatewayApi.CLASS).stream(), objects.all(GatewayApi.GATEWAY).stream(), routes())
                .flatMap(each -> each)
                .forEach(this::add);
        for (Ingress ingress : cache.ingresses().getStore().list()) {
            RoutePlan.routeOf(ingress)
                    .ifPresent(route -> queue.add(new Key(
                            route.getKind(),
                            Cache.namespaceKeyFunc(ingress.getMetadata().getNamespace(), route.getName()))));
        }
    }

    private void reconcile(Key key) {
        // half a picture would take Ingresses away; when the rest is there, everything comes again
        if (!Stream.of(GatewayApi.CLASS, GatewayApi.GATEWAY, key.kind()).allMatch(objects::knows) || !knowsServices()) {
            return;
        }
        judgedBy = Objects.requireNonNullElse(judgedBy, zone.get());
        switch (key.kind()) {
            case GatewayApi.CLASS -> reconcileClass(key.name());
            case GatewayApi.GATEWAY ->
                ownGateway(key.name())
                        .ifPresent(gateway -> objects.writeStatus(
                                gateway,
                                GatewayStatus.of(
                                        gateway,
                                        routesOf(key.name())
                                                .map(objects::tree)
                                                .map(this::plan)
                                                .toList(),
                                        zone.get(),
                                        clock.instant())));
            default -> reconcileRoute(key);
        }
    }

    private boolean knowsServices() {
        if (!watchesServices.getAndSet(true)) {
            var _ = services.start().whenComplete((_, _) -> addAll());
        }
        return services.hasSynced();
    }

    private void reconcileClass(String name) {
        if (name.equals(IngressClasses.NAME)
                && objects.find(GatewayApi.CLASS, name).isEmpty()) {
            objects.createClass(name);
        }
        ownClass(name).ifPresent(own -> objects.writeStatus(own, GatewayStatus.ofClass(own, clock.instant())));
    }

    private Optional<JsonNode> ownClass(String name) {
        return objects.find(GatewayApi.CLASS, name)
                .filter(found -> found.at("/spec/controllerName").asText().equals(GatewayApi.CONTROLLER));
    }

    private Optional<JsonNode> ownGateway(String key) {
        return objects.find(GatewayApi.GATEWAY, key)
                .filter(found ->
                        ownClass(found.at("/spec/gatewayClassName").asText()).isPresent());
    }

    private RoutePlan plan(JsonNode route) {
        Map<String, String> labels = Optional.ofNullable(cache.namespaces()
                        .getStore()
                        .getByKey(route.at("/metadata/namespace").asText()))
                .map(namespace -> namespace.getMetadata().getLabels())
                .orElse(Map.of());
        return new RoutePlan(route, this::ownGateway, labels);
    }

    /** One step at a time: what is written brings the route back here. */
    private void reconcileRoute(Key key) {
        String namespace = key.name().substring(0, key.name().indexOf('/'));
        String name = RoutePlan.ingressName(key.kind(), key.name().substring(namespace.length() + 1));
        Ingress present = cache.ingresses().getStore().getByKey(Cache.namespaceKeyFunc(namespace, name));
        JsonNode route = objects.find(key.kind(), key.name()).orElse(null);
        if (route == null) {
            if (present != null && RoutePlan.routeOf(present).isPresent()) {
                client.resource(present).delete();
            }
            return;
        }
        RoutePlan plan = plan(route);
        Ingress wanted = plan.wanted(present).orElse(null);
        if (Objects.equals(wanted, present)) {
            plan.status(
                            present,
                            IngressHosts.claims(cache, zone.get()),
                            service -> services.getStore().getByKey(Cache.namespaceKeyFunc(namespace, service)),
                            clock.instant())
                    .ifPresent(status -> objects.writeStatus(route, status));
        } else if (wanted == null) {
            client.resource(present).delete();
        } else if (present == null) {
            client.resource(wanted).create();
        } else {
            client.resource(wanted).update();
        }
    }

    @Override
    public void close() {
        looks.close();
        worker.close();
        objects.close();
        services.stop();
    }
}
