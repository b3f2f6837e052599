// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.Reason;
import net.statemesh.api.node.NodeLife;
import net.statemesh.zone.cache.WorkloadKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.plan.workload.Workload;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * After {@code GRACE}, force-deletes pods whose node is gone, and terminating pods on dead nodes, because no node will
 * confirm their termination. A StatefulSet's pod stays while its Node exists. In an existing cluster it handles only
 * the pods of projects. Not thread-safe.
 */
public final class OrphanedPods {
    /** The time for the node to return, or for the owner's controller to replace the pod. */
    static final Duration GRACE = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(OrphanedPods.class);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final EventRecorder events;
    private final boolean everywhere;
    private final Map<String, Long> orphanedSinceNanos = new HashMap<>();

    public OrphanedPods(KubernetesClient client, ZoneCache cache, EventRecorder events) {
        this(client, cache, events, false);
    }

    /**
     * Creates the collector.
     *
     * @param everywhere whether to handle pods outside projects too
     */
    public OrphanedPods(KubernetesClient client, ZoneCache cache, EventRecorder events, boolean everywhere) {
        this.everywhere = everywhere;
        this.client = client;
        this.cache = cache;
        this.events = events;
    }

    /** Runs one pass. It rereads the node from the API server before each deletion. */
    void collect(long nowNanos) {
        List<Pod> orphans = cache.pods().getIndexer().list().stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .filter(pod -> !isStateful(
                        pod, cache.nodes().getIndexer().getByKey(pod.getSpec().getNodeName())))
                .filter(pod -> everywhere
                        || cache.projects()
                                        .getIndexer()
                                        .getByKey(pod.getMetadata().getNamespace())
                                != null)
                .filter(pod -> isOrphaned(
                        pod, cache.nodes().getIndexer().getByKey(pod.getSpec().getNodeName())))
                .toList();
        Set<String> uids =
                orphans.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        orphanedSinceNanos.keySet().retainAll(uids);
        for (Pod pod : orphans) {
            long since = orphanedSinceNanos.computeIfAbsent(pod.getMetadata().getUid(), unknown -> nowNanos);
            if (nowNanos - since >= GRACE.toNanos()) {
                Node node = client.nodes().withName(pod.getSpec().getNodeName()).get();
                if (isOrphaned(pod, node)) {
                    end(pod, node == null);
                }
            }
        }
    }

    /** A StatefulSet would reuse the pod's name while it may still run on a partitioned node. */
    private static boolean isStateful(Pod pod, @Nullable Node node) {
        return node != null
                && WorkloadKey.above(pod)
                        .filter(owner -> owner.kind() == Workload.STATEFUL_SET)
                        .isPresent();
    }

    private static boolean isOrphaned(Pod pod, @Nullable Node node) {
        return switch (NodeLife.of(node)) {
            case GONE -> true;
            case DEAD -> pod.getMetadata().getDeletionTimestamp() != null;
            case READY, NOT_READY, SILENT, LOST -> false;
        };
    }

    private void end(Pod pod, boolean gone) {
        String namespace = pod.getMetadata().getNamespace();
        String name = pod.getMetadata().getName();
        ExactDeletion.endAtOnce(client, pod);
        String node = pod.getSpec().getNodeName();
        String reason = gone ? Reason.NODE_GONE : Reason.NODE_DEAD;
        LOG.info("ended pod={}/{} reason={} node={}", namespace, name, reason, node);
        events.record(
                pod,
                EventRecorder.WARNING,
                reason,
                "its node " + node
                        + (gone ? " does not exist any more" : " is dead, and no controller would remove it"));
    }
}
