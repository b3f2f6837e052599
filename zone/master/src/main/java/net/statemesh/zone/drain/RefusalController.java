// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.drain;

import io.fabric8.kubernetes.api.model.Node;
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
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectTrust;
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
import net.statemesh.zone.scheduler.ExcessPods;
import net.statemesh.zone.scheduler.PodTrust;
import org.jspecify.annotations.Nullable;

/**
 * Marks the pods that must leave their nodes, so that their owners replace them as in a drain: the operator no longer
 * accepts them, or the node lacks the trust tier or the proven capacity. It deletes a pod that stays although it is
 * refused or its node is not trusted.
 *
 * <p>The deadline is kept in memory, where a customer cannot change it, and restarts with each leader.
 */
public final class RefusalController implements AutoCloseable {
    private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration DISTRUST_TIMEOUT = Duration.ofMinutes(2);
    private static final long GRACE_SECONDS = 30;

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final EventRecorder events;
    private final InstantSource clock;
    private final Map<String, Instant> deadlinesByUid = new ConcurrentHashMap<>();
    private final Map<String, Instant> distrustedSinceByUid = new ConcurrentHashMap<>();
    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final Workers<ObjectKey> workers;

    public RefusalController(KubernetesClient client, ZoneCache cache, EventRecorder events, InstantSource clock) {
        this.client = client;
        this.cache = cache;
        this.events = events;
        this.clock = clock;
        cache.onOperatorSettings(this::queuePodsOn);
        cache.nodes().addEventHandler(ChangeHandler.comparing(this::nodeChanged, _ -> {}));
        cache.projects().addEventHandler(ChangeHandler.comparing(this::projectChanged, _ -> {}));
        cache.pods().addEventHandler(ChangeHandler.of(this::podChanged, this::podGone));
        workers = Workers.start("refusals", 1, queue, this::reconcile);
    }

    private void queuePodsOn(String node) {
        cache.podsOnNode(node).forEach(pod -> queue.add(ObjectKey.of(pod)));
    }

    private void nodeChanged(@Nullable Node before, Node node) {
        TrustTier tier = TrustTier.of(node);
        if (tier != (before == null ? TrustTier.VOUCHED : TrustTier.of(before))
                || (before != null
                        && tier != TrustTier.VOUCHED
                        && !Metadata.annotations(before).equals(Metadata.annotations(node)))) {
            queuePodsOn(Metadata.name(node));
        }
    }

    private void projectChanged(@Nullable Project before, Project project) {
        if (ProjectTrust.of(before) != ProjectTrust.of(project)) {
            cache.podsOfProject(Metadata.name(project)).forEach(this::podChanged);
        }
    }

    private void podGone(Pod pod) {
        deadlinesByUid.remove(Metadata.uid(pod));
        distrustedSinceByUid.remove(Metadata.uid(pod));
        unvouchedNodeOf(pod).map(Metadata::name).ifPresent(this::queuePodsOn);
    }

    private void podChanged(Pod pod) {
        if (unvouchedNodeOf(pod).isPresent()
                || Roster.isUnwanted(pod)
                || !settingsOf(pod).equals(OperatorSettings.NONE)) {
            queue.add(ObjectKey.of(pod));
        }
    }

    /** Only the pods of projects can be refused. */
    private Optional<String> nodeOf(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getNodeName())
                .filter(_ ->
                        cache.projects().getIndexer().getByKey(pod.getMetadata().getNamespace()) != null);
    }

    private OperatorSettings settingsOf(Pod pod) {
        return nodeOf(pod).map(cache::operatorSettings).orElse(OperatorSettings.NONE);
    }

    private Optional<Node> unvouchedNodeOf(Pod pod) {
        return nodeOf(pod)
                .map(cache.nodes().getIndexer()::getByKey)
                .filter(node -> TrustTier.of(node) != TrustTier.VOUCHED);
    }

    private void reconcile(ObjectKey key) {
        Pod pod = cache.pods().getIndexer().getByKey(key.toString());
        if (pod == null) {
            return;
        }
        Node node = unvouchedNodeOf(pod).orElse(null);
        TrustTier required = PodTrust.required(pod, cache.projectTrust(pod));
        if (node != null && !TrustTier.of(node).isAtLeast(required)) {
            removeFromUntrustedNode(
                    pod,
                    "%s has the trust tier %s, and the pod needs %s"
                            .formatted(Metadata.name(node), TrustTier.of(node).word(), required.word()));
            return;
        }
        distrustedSinceByUid.remove(Metadata.uid(pod));
        if (StatusConditions.isFinished(pod)) {
            return;
        }
        boolean isExcess = node != null
                && ExcessPods.of(node, cache.podsOnNode(Metadata.name(node))).contains(Metadata.uid(pod));
        if (isExcess && !Roster.isUnwanted(pod)) {
            // The mark queues the pod again.
            move(
                    pod,
                    Reason.CAPACITY_NOT_PROVEN,
                    pod.getSpec().getNodeName() + " has proven less capacity than its pods reserve");
        } else {
            followOperator(key, pod, isExcess);
        }
    }

    /** A node can read a pod's Secrets for as long as the Pod exists, even if it has finished or is terminating. */
    private void removeFromUntrustedNode(Pod pod, String cause) {
        Instant now = clock.instant();
        Instant since = distrustedSinceByUid.computeIfAbsent(Metadata.uid(pod), _ -> now);
        Duration left = Duration.between(now, since.plus(DISTRUST_TIMEOUT));
        Duration untilForced = left.plusSeconds(2 * GRACE_SECONDS);
        if (left.isPositive()) {
            queue.addAfter(ObjectKey.of(pod), left);
            if (!Roster.isUnwanted(pod) && !Metadata.isDeleting(pod) && !StatusConditions.isFinished(pod)) {
                move(pod, Reason.NODE_NOT_TRUSTED, cause);
            }
        } else if (untilForced.isPositive()) {
            queue.addAfter(ObjectKey.of(pod), untilForced);
            terminate(pod, Reason.NODE_NOT_TRUSTED, cause);
        } else {
            ExactDeletion.deleteWithin(client, pod, 0);
        }
    }

    private void move(Pod pod, String reason, String cause) {
        ExactPatch.annotate(client, pod, Map.of(Annotations.UNWANTED, Metadata.uid(pod)));
        events.record(pod, EventRecorder.WARNING, reason, "the pod must move, because " + cause);
    }

    private void followOperator(ObjectKey key, Pod pod, boolean isExcess) {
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
                terminate(pod, Reason.REFUSED_BY_OPERATOR, pod.getSpec().getNodeName() + " is " + refusal.get());
                return;
            }
            queue.addAfter(key, left);
        } else {
            deadlinesByUid.remove(uid);
        }
        boolean mustMove = isExcess || refusal.isPresent() || settings.isOverLimit();
        if (mustMove != Roster.isUnwanted(pod) && !Metadata.isDeleting(pod)) {
            ExactPatch.annotate(client, pod, Map.of(Annotations.UNWANTED, mustMove ? uid : ""));
        }
    }

    /** This also shortens the grace period of a pod that is terminating already. */
    private void terminate(Pod pod, String reason, String cause) {
        Long grace = pod.getMetadata().getDeletionGracePeriodSeconds();
        if (grace == null || grace > GRACE_SECONDS) {
            ExactDeletion.deleteWithin(client, pod, GRACE_SECONDS);
            events.record(pod, EventRecorder.WARNING, reason, "the pod is terminated, because " + cause);
        }
    }

    @Override
    public void close() {
        workers.close();
    }
}
