// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.podgroup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Informers;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the labels and addresses of all pods with an address of their own as EndpointSlices
 * ({@link PodGroupSlices}), which nodes need for network policies. It does not run on an existing cluster, whose own
 * network plugin enforces them.
 */
public final class PodGroupController implements AutoCloseable {
    private static final String BY_GROUP = "pod-group";
    private static final int WORKERS = 2;
    private static final Duration SYNC_RETRY = Duration.ofMillis(100);
    private static final Logger LOG = LoggerFactory.getLogger(PodGroupController.class);

    private final KubernetesClient client;
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<EndpointSlice> slices;
    private final WorkQueue<String> queue = new WorkQueue<>();

    /** The names of the groups that have changed, by namespace. */
    private final Map<String, Set<String>> changed = new ConcurrentHashMap<>();

    private final Workers<String> workers;

    /** Starts at once; {@code pods} must have synced. */
    public PodGroupController(KubernetesClient client, SharedIndexInformer<Pod> pods) {
        this.client = client;
        this.pods = pods;
        slices = Informers.lean(Informers.listClient(client)
                .discovery()
                .v1()
                .endpointSlices()
                .inAnyNamespace()
                .withLabel(PodGroupSlices.MANAGED_BY, PodGroupSlices.MANAGER));
        slices.addIndexers(Map.of(BY_GROUP, slice -> List.of(key(slice, PodGroupSlices.groupOf(slice)))));
        pods.addIndexers(Map.of(
                BY_GROUP, pod -> groupOf(pod).map(group -> key(pod, group)).toList()));
        slices.exceptionHandler((_, problem) -> {
            LOG.warn("watching pod groups failed and will be retried: {}", problem.toString());
            return true;
        });
        slices.addEventHandler(ChangeHandler.of(this::sliceChanged, this::sliceChanged));
        pods.addEventHandler(ChangeHandler.comparing(this::podChanged, gone -> podChanged(null, gone)));
        var _ = slices.start();
        workers = Workers.start("pod-groups", WORKERS, queue, this::reconcile);
    }

    private void sliceChanged(EndpointSlice slice) {
        note(slice.getMetadata().getNamespace(), List.of(PodGroupSlices.groupOf(slice)));
        queue.add(slice.getMetadata().getNamespace());
    }

    private void podChanged(@Nullable Pod before, Pod after) {
        if (before == null || !PodGroupSlices.member(before).equals(PodGroupSlices.member(after))) {
            note(
                    after.getMetadata().getNamespace(),
                    Stream.of(before, after)
                            .filter(Objects::nonNull)
                            .flatMap(PodGroupController::groupOf)
                            .toList());
            queue.add(after.getMetadata().getNamespace());
        }
    }

    private void note(String namespace, Collection<String> groups) {
        changed.compute(namespace, (_, known) -> {
            Set<String> all = known == null ? new HashSet<>() : known;
            all.addAll(groups);
            return all;
        });
    }

    private void reconcile(String namespace) {
        if (!slices.hasSynced()) {
            queue.addAfter(namespace, SYNC_RETRY);
            return;
        }
        Set<String> groups = Objects.requireNonNullElse(changed.remove(namespace), Set.of());
        try {
            synchronize(namespace, groups);
        } catch (RuntimeException e) {
            note(namespace, groups);
            throw e;
        }
    }

    /**
     * New slices come first, so that no pod is without a group. A rejected write does not keep a stale address in
     * another slice.
     */
    private void synchronize(String namespace, Set<String> groups) {
        Map<String, EndpointSlice> stale = new HashMap<>();
        in(namespace, groups, slices)
                .forEach(slice -> stale.put(slice.getMetadata().getName(), slice));
        KubernetesClientException failure = null;
        for (EndpointSlice wanted : PodGroupSlices.of(namespace, in(namespace, groups, pods))) {
            try {
                write(wanted, stale.remove(wanted.getMetadata().getName()));
            } catch (KubernetesClientException e) {
                failure = e;
            }
        }
        stale.values().forEach(slice -> client.resource(slice).delete());
        if (failure != null) {
            throw failure;
        }
    }

    private void write(EndpointSlice wanted, @Nullable EndpointSlice present) {
        if (present == null) {
            client.resource(wanted).create();
        } else if (!content(present).equals(content(wanted))) {
            wanted.getMetadata().setResourceVersion(present.getMetadata().getResourceVersion());
            client.resource(wanted).update();
        }
    }

    /** Leaves out what the API server adds, and treats its null lists as empty. */
    private static List<Object> content(EndpointSlice slice) {
        List<Endpoint> endpoints = Objects.requireNonNullElse(slice.getEndpoints(), List.of());
        return List.of(
                slice.getMetadata().getLabels(),
                Objects.requireNonNullElse(slice.getPorts(), List.of()),
                endpoints.stream().map(Endpoint::getAddresses).toList());
    }

    private static <T> List<T> in(String namespace, Set<String> groups, SharedIndexInformer<T> informer) {
        return groups.stream()
                .flatMap(group ->
                        ConsistentIndex.read(informer.getIndexer(), BY_GROUP, Cache.namespaceKeyFunc(namespace, group))
                                .stream())
                .toList();
    }

    private static Stream<String> groupOf(Pod pod) {
        return PodGroupSlices.member(pod).map(member -> member.group().name()).stream();
    }

    private static String key(HasMetadata object, String group) {
        return Cache.namespaceKeyFunc(object.getMetadata().getNamespace(), group);
    }

    @Override
    public void close() {
        workers.close();
        slices.stop();
    }
}
