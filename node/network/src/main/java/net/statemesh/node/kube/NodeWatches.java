// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.api.SystemNames;
import net.statemesh.api.health.HealthDocument;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.machine.Json;
import net.statemesh.node.kube.NodeApi.Following;
import net.statemesh.node.kube.NodeApi.NodesListener;
import net.statemesh.node.kube.NodeApi.PodListener;
import net.statemesh.node.kube.NodeApi.PoliciesListener;
import net.statemesh.node.kube.NodeApi.ServicesListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The informers through which a node follows the objects that concern it. They keep trying while the API server is
 * unavailable.
 */
final class NodeWatches implements AutoCloseable {
    /** The page size of list requests. Without one, an API server may respond from a stale cache. */
    private static final long PAGE = 500;

    private static final Logger LOG = LoggerFactory.getLogger(NodeWatches.class);

    private final String nodeName;
    private final KubernetesClient client;
    private final List<SharedIndexInformer<?>> informers = new CopyOnWriteArrayList<>();

    NodeWatches(String nodeName, KubernetesClient client) {
        this.nodeName = nodeName;
        this.client = client;
    }

    void followPods(PodListener listener) {
        SharedIndexInformer<Pod> informer = client.pods()
                .inAnyNamespace()
                .withField("spec.nodeName", nodeName)
                .withLimit(PAGE)
                .runnableInformer(0);
        // The list is read and delivered under the same lock as the events, so that it never follows a newer event.
        Object lock = new Object();
        informer.addEventHandler(new Handler<>(
                pod -> locked(lock, () -> listener.changed(pod)), pod -> locked(lock, () -> listener.gone(pod))));
        Runnable list = () -> listener.listed(informer.getStore().list());
        // The client's thread must not wait for the lock, because its holder may be waiting for an API response.
        follow(informer, () -> Thread.ofVirtual().name("pod-list").start(() -> locked(lock, list)));
    }

    private static void locked(Object lock, Runnable action) {
        synchronized (lock) {
            action.run();
        }
    }

    void followNodes(NodesListener listener) {
        SharedIndexInformer<Node> informer =
                client.nodes().withLimit(PAGE).runnableInformer(0).itemStore(new NodeStore());
        NodeChanges changes = new NodeChanges(informer.getStore()::list, listener);
        informer.addEventHandler(changes);
        follow(informer, changes::tell);
    }

    void followServices(ServicesListener listener) {
        followBoth(
                client.services().inAnyNamespace().withLimit(PAGE).runnableInformer(0),
                client.discovery()
                        .v1()
                        .endpointSlices()
                        .inAnyNamespace()
                        .withLimit(PAGE)
                        .runnableInformer(0),
                listener::services);
    }

    void followPolicies(PoliciesListener listener) {
        followBoth(
                client.network()
                        .v1()
                        .networkPolicies()
                        .inAnyNamespace()
                        .withLimit(PAGE)
                        .runnableInformer(0),
                client.namespaces().withLimit(PAGE).runnableInformer(0),
                listener::policies);
    }

    /** Calls the listener only once both informers have synced, because one list without the other would be misread. */
    private <A extends HasMetadata, B extends HasMetadata> void followBoth(
            SharedIndexInformer<A> first,
            SharedIndexInformer<B> second,
            BiConsumer<Supplier<List<A>>, Supplier<List<B>>> listener) {
        LeanStore<A> firstStore = new LeanStore<>();
        LeanStore<B> secondStore = new LeanStore<>();
        Runnable tell = () -> {
            if (first.hasSynced() && second.hasSynced()) {
                listener.accept(firstStore, secondStore);
            }
        };
        first.addEventHandler(new Handler<>(_ -> tell.run(), _ -> tell.run()));
        second.addEventHandler(new Handler<>(_ -> tell.run(), _ -> tell.run()));
        follow(first.itemStore(firstStore), tell);
        follow(second.itemStore(secondStore), tell);
    }

    void followHealth(Consumer<HealthDocument> listener) {
        SharedIndexInformer<Secret> informer = client.secrets()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(HealthDocument.secretName(nodeName))
                .runnableInformer(0);
        informer.addEventHandler(new Handler<>(secret -> health(secret).ifPresent(listener), _ -> {}));
        follow(informer, () -> {});
    }

    void followOwnNode(Consumer<Node> listener) {
        SharedIndexInformer<Node> informer = client.nodes().withName(nodeName).runnableInformer(0);
        informer.addEventHandler(new Handler<>(listener, _ -> {}));
        follow(informer, () -> {});
    }

    void followStorageWakeup(Runnable wake) {
        SharedIndexInformer<ConfigMap> informer = client.configMaps()
                .inNamespace(VolumeNames.KEY_NAMESPACE)
                .withName(VolumeNames.DIRECTORY)
                .runnableInformer(0);
        Consumer<ConfigMap> changed = directory -> {
            // The controller of an earlier release writes no list, and expects every service to run.
            String woken = directory.getData().getOrDefault(VolumeNames.WOKEN_NODES, nodeName);
            if (woken.lines().anyMatch(nodeName::equals)) {
                wake.run();
            }
        };
        informer.addEventHandler(new Handler<>(changed, _ -> {}));
        follow(informer, () -> {});
    }

    Following followConfigMap(String namespace, String name, Runnable changed) {
        return following(
                client.configMaps().inNamespace(namespace).withName(name).runnableInformer(0), changed);
    }

    Following followSecret(String namespace, String name, Runnable changed) {
        return following(client.secrets().inNamespace(namespace).withName(name).runnableInformer(0), changed);
    }

    private <T extends HasMetadata> Following following(SharedIndexInformer<T> informer, Runnable changed) {
        informer.addEventHandler(new Handler<>(_ -> changed.run(), _ -> changed.run()));
        follow(informer, () -> {});
        return () -> {
            informers.remove(informer);
            informer.close();
        };
    }

    private Optional<HealthDocument> health(Secret secret) {
        String document = secret.getData().get(HealthDocument.KEY);
        try {
            return document == null
                    ? Optional.empty()
                    : Optional.of(
                            Json.standard().readValue(Base64.getDecoder().decode(document), HealthDocument.class));
        } catch (IOException e) {
            LOG.error(
                    "node={} secret={} is not a health document",
                    nodeName,
                    secret.getMetadata().getName());
            return Optional.empty();
        }
    }

    private <T extends HasMetadata> void follow(SharedIndexInformer<T> informer, Runnable listed) {
        informers.add(informer);
        String kind = HasMetadata.getKind(informer.getApiTypeClass());
        informer.exceptionHandler((started, failure) -> {
            LOG.info(
                    "node={} watch={} state={} cause={}",
                    nodeName,
                    kind,
                    started ? "lost" : "waiting",
                    String.valueOf(failure));
            return true;
        });
        informer.start().whenComplete((_, failure) -> {
            if (failure == null) {
                listed.run();
            } else {
                LOG.error("node={} watch={} state=ended", nodeName, kind, failure);
            }
        });
    }

    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::close);
    }
}
