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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link PodGroupSlices} of every namespace in sync on upstream Kubernetes. The embedded API server maintains its own. */
public final class PodGroupController implements AutoCloseable {
    private static final int WORKERS = 2;
    private static final Duration SYNC_RETRY = Duration.ofMillis(100);
    private static final Logger LOG = LoggerFactory.getLogger(PodGroupController.class);

    private final KubernetesClient client;
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<EndpointSlice> slices;
    private final WorkQueue<String> queue = new WorkQueue<>();
    private final Workers<String> workers;

    /** Starts at once; {@code pods} must have synced. */
    public PodGroupController(KubernetesClient client, SharedIndexInformer<Pod> pods) {
        this.client = client;
        this.pods = pods;
        slices = client.discovery()
                .v1()
                .endpointSlices()
                .inAnyNamespace()
                .withLabel(PodGroupSlices.MANAGED_BY, PodGroupSlices.MANAGER)
                .runnableInformer(0);
        slices.exceptionHandler((_, problem) -> {
            LOG.warn("watching pod groups failed and will be retried: {}", problem.toString());
            return true;
        });
        slices.addEventHandler(ChangeHandler.of(this::enqueue, this::enqueue));
        pods.addEventHandler(ChangeHandler.comparing(
                (before, after) -> {
                    if (before == null || !PodGroupSlices.member(before).equals(PodGroupSlices.member(after))) {
                        enqueue(after);
                    }
                },
                this::enqueue));
        var _ = slices.start();
        workers = Workers.start("pod-groups", WORKERS, queue, this::reconcile);
    }

    private void enqueue(HasMetadata object) {
        queue.add(object.getMetadata().getNamespace());
    }

    /** New slices come first, so that no pod is without a group. A rejected write does not keep a stale address in another slice. */
    private void reconcile(String namespace) {
        if (!slices.hasSynced()) {
            queue.addAfter(namespace, SYNC_RETRY);
            return;
        }
        Map<String, EndpointSlice> stale = new HashMap<>();
        in(namespace, slices).forEach(slice -> stale.put(slice.getMetadata().getName(), slice));
        KubernetesClientException failure = null;
        for (EndpointSlice wanted : PodGroupSlices.of(namespace, in(namespace, pods))) {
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

    /** Leaves out what the API server adds. It returns an empty list as null. */
    private static List<Object> content(EndpointSlice slice) {
        List<Endpoint> endpoints = Objects.requireNonNullElse(slice.getEndpoints(), List.of());
        return List.of(
                slice.getMetadata().getLabels(),
                Objects.requireNonNullElse(slice.getPorts(), List.of()),
                endpoints.stream().map(Endpoint::getAddresses).toList());
    }

    private static <T> List<T> in(String namespace, SharedIndexInformer<T> informer) {
        return ConsistentIndex.read(informer.getIndexer(), Cache.NAMESPACE_INDEX, namespace);
    }

    @Override
    public void close() {
        workers.close();
        slices.stop();
    }
}
