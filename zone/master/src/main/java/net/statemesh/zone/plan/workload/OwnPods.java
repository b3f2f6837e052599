// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.zone.plan.LabelSelectors;
import net.statemesh.zone.plan.application.Replica;
import net.statemesh.zone.plan.application.Roster;
import org.jspecify.annotations.Nullable;

/** The state of one workload's pods, with operations that add their deletion to the plan. */
public final class OwnPods {
    /** Affects only the diagnosis of an unready container. */
    private static final Duration STARTING = Duration.ofMinutes(10);
    /** The retry interval for an eviction that a budget forbids. */
    private static final Duration EVICTION_RETRY = Duration.ofSeconds(2);

    private final Map<String, Pod> byUid = new HashMap<>();
    private final Set<String> ended = new HashSet<>();
    private final Roster roster;
    private final Duration minReady;
    private final Scene scene;
    private final WorkloadPlan plan;

    /**
     * Creates the view.
     *
     * @param minReadySeconds how long a pod must be ready to count as available
     */
    public OwnPods(List<Pod> pods, @Nullable Integer minReadySeconds, Scene scene, WorkloadPlan plan) {
        pods.forEach(pod -> byUid.put(Metadata.uid(pod), pod));
        this.roster = new Roster(pods, scene.nodes(), scene.drainedBy(), scene.now(), STARTING);
        this.minReady = Duration.ofSeconds(Counts.of(minReadySeconds));
        this.scene = scene;
        this.plan = plan;
    }

    public Roster roster() {
        return roster;
    }

    /** Returns the pods sorted by name. */
    public List<Replica> all() {
        return roster.replicas();
    }

    public Pod pod(Replica replica) {
        return Objects.requireNonNull(byUid.get(replica.uid()));
    }

    /** Returns whether it is terminating or this plan deletes it. */
    public boolean isEnding(Replica replica) {
        return ended.contains(replica.uid()) || Metadata.isDeleting(pod(replica));
    }

    /** Returns whether it still counts towards the desired pods. */
    public boolean holdsItsPlace(Replica replica) {
        return roster.holdsItsPlace(replica) && !isEnding(replica);
    }

    public boolean isReady(Replica replica) {
        return replica.ready() && !isEnding(replica);
    }

    /** Returns whether it has been ready for minReadySeconds, and schedules a recheck if that time is pending. */
    public boolean isAvailable(Replica replica) {
        if (!isReady(replica) || minReady.isZero()) {
            return isReady(replica);
        }
        Instant since = StatusConditions.of(pod(replica), StatusConditions.READY)
                .flatMap(ready -> Metadata.time(ready.getLastTransitionTime()))
                .orElse(replica.createdAt());
        Duration left = Duration.between(scene.now(), since.plus(minReady));
        plan.recheck(left);
        return !left.isPositive();
    }

    /** Deletes finished pods and those on gone or lost nodes. */
    public void endUnfit() {
        for (Replica replica : all()) {
            roster.unfit(replica).ifPresent(reason -> end(replica, reason));
            roster.pauseLeft(replica).ifPresent(plan::recheck);
        }
    }

    /** Deletes the pod for a {@link Reason}, by force if its node cannot confirm it. */
    public void end(Replica replica, String reason) {
        end(replica, reason, roster.nobodyIsLeft(replica));
    }

    /** Deletes the pod gracefully, so its name stays taken until its node confirms. */
    public void endByItsNode(Replica replica, String reason) {
        end(replica, reason, false);
    }

    /** Evicts the pod from a draining node if its disruption budgets allow it. */
    public void evict(Replica replica) {
        Pod pod = pod(replica);
        Optional<PodDisruptionBudget> spent =
                scene.stock().all(PodDisruptionBudget.class, pod.getMetadata().getNamespace()).stream()
                        .filter(budget -> replica.ready()
                                && LabelSelectors.matches(budget.getSpec().getSelector(), pod))
                        .filter(budget -> budget.getStatus() == null
                                || Counts.of(budget.getStatus().getDisruptionsAllowed()) == 0)
                        .findFirst();
        if (spent.isPresent()) {
            plan.tell(Note.warning(
                    Reason.EVICTION_WAITS,
                    "pod " + replica.name() + " stays on " + replica.node() + " until the disruption budget "
                            + Metadata.name(spent.get()) + " allows its eviction"));
        } else if (ended.add(replica.uid())) {
            plan.add(new Write.Delete(pod, Write.Manner.BY_EVICTION), note(replica, Reason.NODE_DRAINED));
        }
        plan.recheck(EVICTION_RETRY);
    }

    private void end(Replica replica, String reason, boolean atOnce) {
        Pod pod = pod(replica);
        boolean needless = atOnce ? Pods.waitsForFinalizersOnly(pod) : Metadata.isDeleting(pod);
        if (ended.add(replica.uid()) && !needless) {
            plan.add(
                    new Write.Delete(pod, atOnce ? Write.Manner.AT_ONCE : Write.Manner.GRACEFULLY),
                    note(replica, reason));
        }
    }

    private Note note(Replica replica, String reason) {
        PodStatus status = pod(replica).getStatus();
        String lastWord = status == null || status.getReason() == null
                ? ""
                : " (" + status.getReason() + ": " + status.getMessage() + ")";
        String message = "Deleted pod: " + replica.name() + (replica.node() == null ? "" : " on " + replica.node())
                + ": " + roster.why(replica, reason) + lastWord;
        return switch (reason) {
            case Reason.SCALED_DOWN, Reason.NEW_REVISION -> Note.normal(WorkloadReason.SUCCESSFUL_DELETE, message);
            case Reason.NODE_DRAINED, Reason.NODE_UNSUITABLE -> Note.normal(reason, message);
            default -> Note.warning(reason, message);
        };
    }
}
