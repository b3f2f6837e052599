// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Labels;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.api.ingress.IngressPath;
import net.statemesh.daemon.Daemon;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches Ingresses if the router has permission; applications are served either way. Services and pods outside
 * applications are watched only once an Ingress is served, because an existing cluster may have very many. Callbacks
 * run on informer threads, and only the route worker computes routes.
 */
final class IngressWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IngressWatch.class);
    private static final Set<Integer> REFUSALS = Set.of(403, 404);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(15);

    private final KubernetesClient client;
    private final SharedIndexInformer<Application> applications;
    private final SharedIndexInformer<Pod> replicas;
    private final SharedIndexInformer<Ingress> ingresses;
    private final SharedIndexInformer<Service> services;
    private final SharedIndexInformer<Pod> otherPods;
    private final PodsByNode otherPodsByNode;
    private final DomainWatch domains;
    private final Consumer<String> changed;
    private @Nullable Daemon permissionCheck;
    private volatile boolean refused;
    private volatile boolean allowed;
    private volatile boolean needsBackends;

    /** {@code changed} receives the key of routes to recompute, or an empty string for all. */
    IngressWatch(
            KubernetesClient client,
            SharedIndexInformer<Application> applications,
            SharedIndexInformer<Pod> replicas,
            DomainWatch domains,
            Consumer<String> changed) {
        this.domains = domains;
        this.client = client;
        this.applications = applications;
        this.replicas = replicas;
        this.changed = changed;
        ingresses = KubernetesRoutes.informer(
                client.network().v1().ingresses().inAnyNamespace(), RoutedParts.ofIngresses());
        services = KubernetesRoutes.informer(client.services().inAnyNamespace(), RoutedParts.ofServices());
        otherPods = KubernetesRoutes.informer(
                client.pods().inAnyNamespace().withoutLabel(Labels.APPLICATION), RoutedParts.ofOtherPods());
        otherPodsByNode = new PodsByNode(otherPods);
        ingresses.addEventHandler(new Changes<>(ingress -> changed.accept(IngressRoutes.key(ingress))));
        for (SharedIndexInformer<? extends HasMetadata> backends :
                List.of(applications, replicas, services, otherPods)) {
            backends.addEventHandler(new Changes<HasMetadata>(
                    object -> in(ingresses, object.getMetadata().getNamespace())
                            .forEach(ingress -> changed.accept(IngressRoutes.key(ingress)))));
        }
    }

    void start() {
        permissionCheck = Daemon.start("ingresses", Set.of(KubernetesClientException.class), () -> {
            if (!allowed && mayList()) {
                allowed = true;
                refused = false;
                KubernetesRoutes.start(ingresses, changed);
            }
            return RETRY_INTERVAL;
        });
    }

    private boolean mayList() {
        ListOptions one = new ListOptionsBuilder().withLimit(1L).build();
        try {
            client.network().v1().ingresses().inAnyNamespace().list(one);
            client.services().inAnyNamespace().list(one);
            return true;
        } catch (KubernetesClientException e) {
            if (!REFUSALS.contains(e.getCode())) {
                throw e;
            }
            if (!refused) {
                LOG.warn(
                        "event=ingresses-not-served next=\"statemesh zone install gives routers the right to list them\" cause=\"{}\"",
                        e.getMessage());
                refused = true;
                changed.accept("");
            }
            return false;
        }
    }

    static boolean isKey(String key) {
        return key.contains("/" + IngressRoutes.PREFIX);
    }

    List<String> keys() {
        return ingresses.getStore().list().stream().map(IngressRoutes::key).toList();
    }

    /** Returns the keys of the Ingresses in projects that have a pod on one of these nodes. */
    List<String> keysBeside(PodsByNode replicasByNode, Set<String> nodes) {
        return Stream.concat(replicasByNode.on(nodes), otherPodsByNode.on(nodes))
                .map(pod -> pod.getMetadata().getNamespace())
                .distinct()
                .flatMap(namespace -> in(ingresses, namespace).stream())
                .map(IngressRoutes::key)
                .toList();
    }

    /**
     * Whether all needed watches have synced, or listing Ingresses was refused. It starts the backends' watches on
     * first need. While it is false, saved routes stay in use.
     */
    boolean isKnown(ZoneSettings zone, Collection<String> keys) {
        if (!ingresses.hasSynced()) {
            return refused;
        }
        if (!needsBackends
                && keys.stream()
                        .map(this::byKey)
                        .anyMatch(ingress ->
                                ingress != null && !granted(ingress, zone).isEmpty())) {
            needsBackends = true;
            KubernetesRoutes.start(services, changed);
            KubernetesRoutes.start(otherPods, changed);
        }
        return !needsBackends || (services.hasSynced() && otherPods.hasSynced());
    }

    /**
     * Computes routes to the pods that match {@code counts}. Returns empty if the Ingress is deleted or has no served
     * path.
     */
    Optional<ApplicationRoutes> routes(String key, ZoneSettings zone, Predicate<Pod> counts) {
        Ingress ingress = byKey(key);
        List<IngressPath> paths = ingress == null ? List.of() : granted(ingress, zone);
        if (ingress == null || paths.isEmpty()) {
            return Optional.empty();
        }
        String namespace = ingress.getMetadata().getNamespace();
        return Optional.of(new IngressRoutes(
                        name -> services.getStore().getByKey(ApplicationRoutes.key(namespace, name)),
                        name -> applications.getStore().getByKey(ApplicationRoutes.key(namespace, name)),
                        Stream.concat(in(replicas, namespace).stream(), in(otherPods, namespace).stream())
                                .filter(counts)
                                .toList())
                .of(ingress, paths));
    }

    /** While the domains cannot be listed, the master's grant stands: dropping a path could drop a guard. */
    private List<IngressPath> granted(Ingress ingress, ZoneSettings zone) {
        return IngressRoutes.granted(
                ingress,
                zone,
                host -> domains.isKnown()
                        ? domains.isVerified(ingress.getMetadata().getNamespace(), host)
                        : IngressNames.held(ingress).contains(host));
    }

    /**
     * Adds the Ingresses of the projects whose domains are among the keys, so that a domain and its guards take effect
     * in the same table.
     */
    Set<String> withThoseOnDomains(Set<String> keys) {
        Set<String> all = new HashSet<>(keys);
        keys.stream()
                .filter(DomainRoutes::isKey)
                .flatMap(key -> in(ingresses, key.substring(0, key.indexOf('/'))).stream())
                .forEach(ingress -> all.add(IngressRoutes.key(ingress)));
        return all;
    }

    private @Nullable Ingress byKey(String key) {
        return ingresses.getStore().getByKey(key.replace("/" + IngressRoutes.PREFIX, "/"));
    }

    private static <T> List<T> in(SharedIndexInformer<T> informer, String namespace) {
        return ConsistentIndex.read(informer.getIndexer(), Cache.NAMESPACE_INDEX, namespace);
    }

    boolean isWatching() {
        return refused
                || (ingresses.isWatching() && (!needsBackends || (services.isWatching() && otherPods.isWatching())));
    }

    @Override
    public void close() {
        if (permissionCheck != null) {
            permissionCheck.close();
        }
        List.of(ingresses, services, otherPods).forEach(SharedIndexInformer::stop);
    }
}
