// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.daemon.Daemon;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.gateway.BackendTlsPolicies;
import net.statemesh.zone.plan.gateway.ClosedPaths;
import net.statemesh.zone.plan.gateway.GatewayApi;
import net.statemesh.zone.plan.gateway.GatewayStatus;
import net.statemesh.zone.plan.gateway.RoutePlan;
import net.statemesh.zone.plan.ingress.HostClaims;
import net.statemesh.zone.plan.ingress.IngressVerdict;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Maintains an Ingress for each Gateway API route that one of the zone's Gateways accepts, and the status of routes,
 * Gateways and classes.
 */
public final class GatewayController implements AutoCloseable {
    /** How often to look for newly installed CRDs and for changed CA bundles. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Supplier<ZoneSettings> zone;
    private final InstantSource clock;
    private final GatewayObjects objects;
    private final GatewayReferences references;
    private final WorkQueue<Key> queue = new WorkQueue<>();
    private final Workers<Key> worker;
    private final Daemon looks;

    /** A queue key, whose name is {@code namespace/name} for a namespaced kind. */
    private record Key(String kind, String name) {}

    /** Starts the controller. The cache must be synced. */
    public GatewayController(
            KubernetesClient client, ZoneCache cache, Supplier<ZoneSettings> zone, InstantSource clock) {
        this.client = client;
        this.cache = cache;
        this.zone = zone;
        this.clock = clock;
        objects = new GatewayObjects(client);
        references = new GatewayReferences(client, cache, objects, zone);
        cache.everyService().listen(this::addRoutesIn, this::judgeAll);
        cache.namespaces()
                .addEventHandler(ChangeHandler.of(
                        changed -> addRoutesIn(changed.getMetadata().getName()), _ -> {}));
        cache.ingresses().addEventHandler(ChangeHandler.of(this::addRoutesBeside, this::addRoutesBeside));
        cache.applications().addEventHandler(ChangeHandler.comparing(this::applicationChanged, _ -> {}));
        worker = Workers.start("gateway", 1, queue, this::reconcile);
        looks = Daemon.start("gateway-api", Set.of(KubernetesClientException.class), this::look);
    }

    private Duration look() {
        objects.look(this::add, this::addDependents, this::judgeAll);
        references.refresh(this::judgeAll);
        return POLL_INTERVAL;
    }

    private void addDependents(GenericKubernetesResource object) {
        switch (object.getKind()) {
            case GatewayApi.CLASS -> judgeAll();
            case GatewayApi.GATEWAY ->
                objects.routesOf(Cache.metaNamespaceKeyFunc(object))
                        .map(route -> route.getMetadata().getNamespace())
                        .distinct()
                        .forEach(this::addRoutesIn);
            default -> {
                objects.gatewaysOf(object).forEach(gateway -> queue.add(new Key(GatewayApi.GATEWAY, gateway)));
                addRoutesIn(object.getMetadata().getNamespace());
            }
        }
    }

    private void add(GenericKubernetesResource object) {
        queue.add(new Key(object.getKind(), Cache.metaNamespaceKeyFunc(object)));
    }

    private void addRoutesIn(String namespace) {
        objects.routesIn(namespace).forEach(this::add);
        objects.policiesIn(namespace).forEach(this::add);
    }

    /** Queues the Ingress's route, which may be gone, and the routes that may have waited for its quota or paths. */
    private void addRoutesBeside(Ingress ingress) {
        addRouteOf(ingress);
        addRoutesIn(ingress.getMetadata().getNamespace());
    }

    /**
     * An application must carry closed paths as soon as it has a route's host, and again after a client has removed
     * them.
     */
    private void applicationChanged(@Nullable Application before, Application after) {
        addRoutesClosedIn(after);
        if (before == null
                || !before.state().hosts().equals(after.state().hosts())
                || !ClosedPaths.in(before).equals(ClosedPaths.in(after))) {
            addRoutesIn(after.getMetadata().getNamespace());
        }
    }

    private void addRouteOf(Ingress ingress) {
        String namespace = ingress.getMetadata().getNamespace();
        RoutePlan.routeOf(ingress)
                .ifPresent(route ->
                        queue.add(new Key(route.getKind(), Cache.namespaceKeyFunc(namespace, route.getName()))));
        addRoutesClosedIn(ingress);
    }

    private void addRoutesClosedIn(HasMetadata carrier) {
        String namespace = carrier.getMetadata().getNamespace();
        ClosedPaths.in(carrier)
                .forEach(paths -> queue.add(new Key(paths.kind(), Cache.namespaceKeyFunc(namespace, paths.route()))));
    }

    /** Queues everything, for example after a settings change. */
    public void judgeAll() {
        queue.add(new Key(GatewayApi.CLASS, IngressClasses.NAME));
        objects.all().forEach(this::add);
        cache.ingresses().getStore().list().forEach(this::addRouteOf);
        cache.applications().getStore().list().forEach(this::addRoutesClosedIn);
    }

    private void reconcile(Key key) {
        // An incomplete view would delete Ingresses. Every object is queued again when the view is complete.
        if (!Stream.of(GatewayApi.CLASS, GatewayApi.GATEWAY, key.kind()).allMatch(objects::knows)
                || !objects.knowsPolicies()
                || !cache.everyService().areKnown()) {
            return;
        }
        switch (key.kind()) {
            case GatewayApi.CLASS -> reconcileClass(key.name());
            case GatewayApi.GATEWAY ->
                ownGateway(key.name())
                        .ifPresent(gateway -> objects.writeStatus(
                                gateway,
                                GatewayStatus.of(
                                        gateway,
                                        objects.routesOf(key.name())
                                                .map(objects::tree)
                                                .map(this::plan)
                                                .toList(),
                                        zone.get(),
                                        references,
                                        clock.instant())));
            case GatewayApi.BACKEND_TLS_POLICY ->
                objects.find(key.kind(), key.name())
                        .ifPresent(policy -> objects.writeStatus(
                                policy,
                                BackendTlsPolicies.status(
                                        policy,
                                        gateway -> ownGateway(gateway).isPresent(),
                                        references,
                                        clock.instant())));
            default -> reconcileRoute(key);
        }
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
        return new RoutePlan(route, this::ownGateway, labels, references);
    }

    /** Takes one step. Each write requeues the route. */
    private void reconcileRoute(Key key) {
        String namespace = key.name().substring(0, key.name().indexOf('/'));
        RouteIngresses ingresses = new RouteIngresses(
                client, cache, namespace, key.kind(), key.name().substring(namespace.length() + 1));
        List<Ingress> generated = ingresses.generated();
        JsonNode route = objects.find(key.kind(), key.name()).orElse(null);
        if (generated.size() > (route == null ? 0 : 1)) {
            client.resource(generated.getLast()).delete();
            return;
        }
        if (route == null) {
            reopenPaths(key, ingresses);
            return;
        }
        Ingress present = generated.isEmpty() ? null : generated.getFirst();
        RoutePlan plan = plan(route);
        Ingress wanted = plan.wanted(present).orElse(null);
        if (Objects.equals(wanted, present)) {
            HostClaims claims = present == null
                    ? new HostClaims(List.of(), List.of(), zone.get())
                    : IngressHosts.around(present, cache, zone.get());
            plan.status(present, claims, service -> cache.everyService().find(namespace, service), clock.instant())
                    .ifPresent(status -> objects.writeStatus(route, status));
            if (present == null || holdsItsHosts(present, claims)) {
                reopenPaths(key, ingresses);
            }
        } else if (wanted == null) {
            client.resource(present).delete();
        } else {
            try {
                if (present == null) {
                    ingresses.create(wanted);
                } else {
                    client.resource(wanted).update();
                }
            } catch (KubernetesClientException e) {
                if (RouteIngresses.isRefusal(e)) {
                    ingresses.closePaths(wanted, zone.get());
                    String cause = e.getStatus() == null
                            ? e.getMessage()
                            : e.getStatus().getMessage();
                    plan.statusAfterRefusal(
                                    String.valueOf(cause),
                                    service -> cache.everyService().find(namespace, service),
                                    clock.instant())
                            .ifPresent(status -> objects.writeStatus(route, status));
                }
                throw e;
            }
        }
    }

    /** Routers apply an Ingress to a host only after the host is in its status. */
    private static boolean holdsItsHosts(Ingress ingress, HostClaims claims) {
        return IngressNames.held(ingress)
                .containsAll(IngressVerdict.of(ingress, claims, _ -> null).hosts());
    }

    private void reopenPaths(Key key, RouteIngresses ingresses) {
        if (!ingresses.reopenPaths()) {
            queue.addAfter(key, POLL_INTERVAL);
        }
    }

    @Override
    public void close() {
        looks.close();
        worker.close();
        objects.close();
    }
}
