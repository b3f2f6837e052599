// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.Informers;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.daemon.Daemon;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches applications, Ingresses, domains, pods, nodes and the zone settings, and reconciles {@link LiveRoutes}.
 *
 * <p>Informer threads record the keys of changed objects. One worker thread recomputes those keys from the informer
 * caches and applies them together. It waits for the initial lists of applications, pods, nodes and settings, because
 * partial data would remove routes. Ingresses and domains keep their saved routes until their own lists arrive. While
 * the API server is unavailable, the routes stay unchanged.
 */
public final class KubernetesRoutes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KubernetesRoutes.class);
    private static final String BY_APPLICATION = "application";
    private static final long NO_RESYNC = 0;

    private final LiveRoutes routes;
    private final SharedIndexInformer<Application> applications;
    private final SharedIndexInformer<Pod> pods;
    private final PodsByNode podsByNode;
    private final SharedIndexInformer<Node> nodes;
    private final SharedIndexInformer<ConfigMap> settings;
    private final RouterWatch routers;
    private final IngressWatch ingresses;
    private final DomainWatch domains;
    private final RegionWatch region;
    private final SuspensionWatch suspensions;
    private final ConsoleRoutes console;
    private final Set<String> deadNodes = ConcurrentHashMap.newKeySet();
    private final Set<String> changed = new LinkedHashSet<>();
    private @Nullable Daemon worker;
    private boolean everythingChanged = true;
    private final CompletableFuture<Void> first = new CompletableFuture<>();

    public KubernetesRoutes(KubernetesClient client, LiveRoutes routes) {
        this(client, routes, null);
    }

    /** A null {@code localConsole} routes to the console's pods. */
    public KubernetesRoutes(KubernetesClient client, LiveRoutes routes, @Nullable Endpoint localConsole) {
        console = new ConsoleRoutes(client, localConsole, this::noteChange);
        this.routes = routes;
        KubernetesClient lists = Informers.listClient(client);
        applications = informer(lists.resources(Application.class).inAnyNamespace(), RoutedParts.ofApplications());
        pods = informer(lists.pods().inAnyNamespace().withLabel(Labels.APPLICATION), RoutedParts.ofPods());
        nodes = informer(lists.nodes(), RoutedParts.ofNodes());
        settings = client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .runnableInformer(NO_RESYNC);
        pods.addIndexers(Map.of(BY_APPLICATION, pod -> List.of(applicationOf(pod))));
        podsByNode = new PodsByNode(pods);
        applications.addEventHandler(onChange(application -> ApplicationRoutes.key(
                application.getMetadata().getNamespace(),
                application.getMetadata().getName())));
        pods.addEventHandler(onChange(KubernetesRoutes::applicationOf));
        nodes.addEventHandler(new DeadNodes(deadNodes, this::noteNode));
        settings.addEventHandler(onChange(any -> ""));
        domains = new DomainWatch(client, this::noteChange);
        suspensions = new SuspensionWatch(client, settings.getStore(), routes, () -> noteChange(""));
        region = new RegionWatch(client, this::noteChange);
        ingresses = new IngressWatch(client, applications, pods, domains, this::noteChange);
        routers = new RouterWatch(client, nodes, settings);
    }

    /** Returns the node addresses of the healthy router pods, or of all if none is healthy. */
    public List<InetAddress> healthyRouters() {
        return routers.healthy();
    }

    /** Returns the internal addresses of all routers, including this one. */
    public List<InetAddress> peerRouters() {
        return routers.peers();
    }

    public RegionalHosts regionalHosts() {
        return region.hosts();
    }

    /** Returns the public addresses of the zone's control machines, if it has any. */
    public List<String> controlMachines() {
        return settings.getStore().list().stream()
                .flatMap(map -> ControlAddresses.parse(map.getData().getOrDefault(ControlAddresses.KEY, "")).stream())
                .toList();
    }

    static <T extends HasMetadata> SharedIndexInformer<T> informer(Informable<T> objects, RoutedParts<T> kept) {
        return Informers.paged(objects).itemStore(kept);
    }

    /** Starts an informer, and reports everything as changed once it has synced. */
    static void start(SharedIndexInformer<?> informer, Consumer<String> changed) {
        // Retry after any failure, because stale routes are better than none.
        informer.exceptionHandler((started, failure) -> true);
        informer.start().whenComplete((done, failure) -> changed.accept(""));
    }

    private static String applicationOf(Pod pod) {
        return ApplicationRoutes.key(
                pod.getMetadata().getNamespace(), pod.getMetadata().getLabels().getOrDefault(Labels.APPLICATION, ""));
    }

    /** Starts watching without blocking, even if the API server is unreachable. */
    public void start() {
        List.of(applications, pods, nodes, settings).forEach(informer -> start(informer, this::noteChange));
        routers.start();
        ingresses.start();
        domains.start();
        suspensions.start();
        console.start();
        worker = Daemon.start("routes", Set.of(), this::applyChanges);
    }

    private <T extends HasMetadata> ResourceEventHandler<T> onChange(java.util.function.Function<T, String> key) {
        return new Changes<>(object -> noteChange(key.apply(object)));
    }

    private void noteNode(String node) {
        Set<String> changedNodes = Set.of(node);
        podsByNode.on(changedNodes).map(KubernetesRoutes::applicationOf).forEach(this::noteChange);
        ingresses.keysBeside(podsByNode, changedNodes).forEach(this::noteChange);
    }

    /** Queues a key for the worker. The empty key means all. */
    private synchronized void noteChange(String key) {
        everythingChanged |= key.isEmpty();
        changed.add(key);
        notifyAll();
    }

    private Duration applyChanges() throws InterruptedException {
        Set<String> keys = nextChanges();
        boolean applied = false;
        try {
            update(keys);
            applied = true;
        } finally {
            if (!applied) {
                noteChanges(keys);
            }
        }
        return Duration.ZERO;
    }

    /** Requeues keys after a failed update. */
    private void noteChanges(Set<String> keys) {
        if (keys.isEmpty()) {
            noteChange("");
        } else {
            keys.forEach(this::noteChange);
        }
    }

    /** Waits for changes; an empty set stands for everything. */
    private synchronized Set<String> nextChanges() throws InterruptedException {
        while (changed.isEmpty() || !isComplete()) {
            wait();
        }
        Set<String> keys = everythingChanged ? Set.of() : new HashSet<>(changed);
        changed.clear();
        everythingChanged = false;
        return keys;
    }

    private boolean isComplete() {
        return applications.hasSynced()
                && pods.hasSynced()
                && nodes.hasSynced()
                && settings.hasSynced()
                && suspensions.isSettled();
    }

    private void update(Set<String> keys) {
        List<ConfigMap> maps = settings.getStore().list();
        if (maps.isEmpty()) {
            LOG.warn("event=no-settings configMap={}/{}", SystemNames.NAMESPACE, SystemNames.ZONE_CONFIG_MAP);
            return;
        }
        ZoneSettings zone;
        try {
            zone = ZoneSettings.from(maps.getFirst());
        } catch (IllegalArgumentException e) {
            // New settings recompute every route, so dropping these keys loses nothing.
            LOG.warn("event=settings-not-understood cause=\"{}\"", e.getMessage());
            return;
        }
        List<ApplicationRoutes> wanted = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        Collection<String> touched = keys.isEmpty() ? everyKey() : ingresses.withThoseOnDomains(keys);
        for (String key : domains.isKnown() ? domains.touchedBy(touched) : Set.<String>of()) {
            domains.routes(
                            key,
                            zone,
                            name -> Optional.ofNullable(applications.getStore().getByKey(name))
                                    .flatMap(application -> routesOf(name, application, zone)))
                    .ifPresentOrElse(wanted::add, () -> removed.add(key));
        }
        region.startIfNamedIn(maps.getFirst());
        for (String key : region.touchedBy(touched)) {
            Optional.ofNullable(applications.getStore().getByKey(key))
                    .flatMap(application -> region.routes(application, zone, () -> routesOf(key, application, zone)))
                    .ifPresentOrElse(wanted::add, () -> removed.add(RegionalRoutes.key(key)));
        }
        Map<Boolean, List<String>> ofIngresses = touched.stream()
                .filter(key -> !DomainRoutes.isKey(key) && !RegionalRoutes.isKey(key))
                .collect(Collectors.partitioningBy(IngressWatch::isKey));
        for (String key : ofIngresses.getOrDefault(false, List.of())) {
            Application application = applications.getStore().getByKey(key);
            if (application == null) {
                removed.add(key);
            } else {
                routesOf(key, application, zone).ifPresent(wanted::add);
            }
        }
        List<String> ingressKeys = ofIngresses.getOrDefault(true, List.of());
        boolean whole = ingresses.isKnown(zone, ingressKeys);
        for (String key : whole ? ingressKeys : List.<String>of()) {
            understood(key, () -> ingresses.routes(key, zone, pod -> !isLost(pod)))
                    .ifPresentOrElse(wanted::add, () -> removed.add(key));
        }
        removed.addAll(suspensions.withhold(wanted, touched));
        removed.remove(ConsoleRoutes.KEY);
        console.routes(zone).ifPresentOrElse(wanted::add, () -> removed.add(ConsoleRoutes.KEY));
        routes.apply(zone, wanted, removed, lost(zone));
        if (whole && keys.isEmpty() && domains.isSettled()) {
            first.complete(null);
        }
    }

    /**
     * Returns empty for an invalid application, which keeps its own routes but loses those of its domains and regional
     * name.
     */
    private Optional<ApplicationRoutes> routesOf(String key, Application application, ZoneSettings zone) {
        return routesOf(
                application,
                zone,
                ConsistentIndex.read(pods.getIndexer(), BY_APPLICATION, key).stream()
                        .filter(pod -> !isLost(pod))
                        .toList());
    }

    private static Optional<ApplicationRoutes> routesOf(
            Application application, ZoneSettings zone, List<Pod> replicas) {
        return understood(
                Cache.metaNamespaceKeyFunc(application),
                () -> Optional.of(ApplicationRoutes.of(application, replicas, zone)));
    }

    private static Optional<ApplicationRoutes> understood(String key, Supplier<Optional<ApplicationRoutes>> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            LOG.warn(
                    "event=application-not-understood application={} cause=\"{}\"",
                    key,
                    String.valueOf(e.getMessage()).replaceAll("\\p{Cntrl}", " "));
            return Optional.empty();
        } catch (RuntimeException e) {
            LOG.error("event=application-not-understood application={}", key, e);
            return Optional.empty();
        }
    }

    private Set<Endpoint> lost(ZoneSettings zone) {
        if (deadNodes.isEmpty()) {
            return Set.of();
        }
        Set<Endpoint> lost = new HashSet<>();
        podsByNode
                .on(deadNodes)
                .collect(Collectors.groupingBy(KubernetesRoutes::applicationOf))
                .forEach((key, replicas) -> {
                    Application application = applications.getStore().getByKey(key);
                    if (application != null) {
                        routesOf(application, zone, replicas).ifPresent(routes -> lost.addAll(routes.alive()));
                    }
                });
        for (String key : ingresses.keysBeside(podsByNode, deadNodes)) {
            understood(key, () -> ingresses.routes(key, zone, this::isLost))
                    .ifPresent(routes -> lost.addAll(routes.alive()));
        }
        return Collections.unmodifiableSet(lost);
    }

    private boolean isLost(Pod pod) {
        return deadNodes.contains(String.valueOf(pod.getSpec().getNodeName()));
    }

    private Collection<String> everyKey() {
        Set<String> keys = new HashSet<>(routes.keys());
        keys.addAll(applications.getStore().listKeys());
        keys.addAll(ingresses.keys());
        return keys;
    }

    /** Waits for the first complete sync. Returns false on timeout. */
    public boolean awaitFirst(Duration timeout) {
        try {
            first.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
        return first.isDone();
    }

    /** Whether the routes have been fully loaded from the API server since startup. */
    public boolean isSynced() {
        return first.isDone();
    }

    public boolean isWatching() {
        return applications.isWatching()
                && pods.isWatching()
                && nodes.isWatching()
                && settings.isWatching()
                && ingresses.isWatching();
    }

    @Override
    public void close() {
        if (worker != null) {
            worker.close();
        }
        ingresses.close();
        domains.close();
        suspensions.close();
        region.close();
        console.close();
        routers.close();
        applications.stop();
        pods.stop();
        nodes.stop();
        settings.stop();
    }
}
