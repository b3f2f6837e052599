// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.drain;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.api.Annotations;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.PodTraits;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.exact.ExactPatch;
import net.statemesh.zone.plan.application.Roster;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/**
 * Marks the pods that the operators of their nodes no longer accept, so that their owners replace them as in a drain. It deletes a refused
 * pod that stays. The deadline is kept in memory, where a customer cannot change it, and restarts with each leader.
 */
public final class RefusalController implements AutoCloseable {
    private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(10);
    private static final long GRACE_SECONDS = 30;

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final EventRecorder events;
    private final InstantSource clock;
    private final Map<String, Instant> deadlinesByUid = new ConcurrentHashMap<>();
    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final Workers<ObjectKey> workers;

    public RefusalController(KubernetesClient client, ZoneCache cache, EventRecorder events, InstantSource clock) {
        this.client = client;
        this.cache = cache;
        this.events = events;
        this.clock = clock;
        cache.onOperatorSettings(node -> cache.podsOnNode(node).forEach(pod -> queue.add(ObjectKey.of(pod))));
        cache.pods()
                .addEventHandler(ChangeHandler.of(
                        this::podChanged,
                        gone -> deadlinesByUid.remove(gone.getMetadata().getUid())));
        workers = Workers.start("refusals", 1, queue, this::reconcile);
    }

    private void podChanged(Pod pod) {
        if (Roster.isUnwanted(pod) || !settingsOf(pod).equals(OperatorSettings.NONE)) {
            queue.add(ObjectKey.of(pod));
        }
    }

    /** Only the pods of projects can be refused. */
    private OperatorSettings settingsOf(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return node == null
                        || cache.projects()
                                        .getIndexer()
                                        .getByKey(pod.getMetadata().getNamespace())
                                == null
                ? OperatorSettings.NONE
                : cache.operatorSettings(node);
    }

    private void reconcile(ObjectKey key) {
        Pod pod = cache.pods().getIndexer().getByKey(key.toString());
        if (pod == null || StatusConditions.isFinished(pod)) {
            return;
        }
        String uid = pod.getMetadata().getUid();
        OperatorSettings settings = settingsOf(pod);
        if (!settings.isConfirmed()) {
            // The mark and the deadline stay until the node publishes again, which queues the pod.
            return;
        }
        Optional<String> refusal = settings.refusal(PodTraits.of(pod));
        if (refusal.isPresent()) {
            Instant now = clock.instant();
            Duration left = Duration.between(now, deadlinesByUid.computeIfAbsent(uid, _ -> now.plus(MOVE_TIMEOUT)));
            if (!left.isPositive()) {
                terminate(pod, refusal.get());
                return;
            }
            queue.addAfter(key, left);
        } else {
            deadlinesByUid.remove(uid);
        }
        boolean mustMove = refusal.isPresent() || settings.isOverLimit();
        if (mustMove != Roster.isUnwanted(pod) && !Metadata.isDeleting(pod)) {
            ExactPatch.annotate(client, pod, Map.of(Annotations.UNWANTED, mustMove ? uid : ""));
        }
    }

    /** This also shortens the grace period of a pod that is terminating already. */
    private void terminate(Pod pod, String refusal) {
        Long grace = pod.getMetadata().getDeletionGracePeriodSeconds();
        if (grace == null || grace > GRACE_SECONDS) {
            ExactDeletion.deleteWithin(client, pod, GRACE_SECONDS);
            events.record(
                    pod,
                    EventRecorder.WARNING,
                    Reason.REFUSED_BY_OPERATOR,
                    "the pod is terminated, because " + pod.getSpec().getNodeName() + " is " + refusal);
        }
    }

    @Override
    public void close() {
        workers.close();
    }
}
