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

/** The pods that one workload has: how they are, and the steps that end them. */
public final class OwnPods {
    /** Only words about a container that does not answer depend on it. */
    private static final Duration STARTING = Duration.ofMinutes(10);
    /** Between two looks at a budget that allows no eviction. */
    private static final Duration BUDGET_LOOKS = Duration.ofSeconds(2);

    private final Map<String, Pod> byUid = new HashMap<>();
    private final Set<String> ended = new HashSet<>();
    private final Roster roster;
    private final Duration minReady;
    private final Scene scene;
    private final WorkloadPlan plan;

    /** @param minReadySeconds how long a pod must have been ready to be available */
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

    /** In the order of their names. */
    public List<Replica> all() {
        return roster.replicas();
    }

    public Pod pod(Replica replica) {
        return Objects.requireNonNull(byUid.get(replica.uid()));
    }

    /** Whether it was told to end, before or by this plan. */
    public boolean isEnding(Replica replica) {
        return ended.contains(replica.uid()) || Metadata.isDeleting(pod(replica));
    }

    /** Whether it counts as one of the wanted, after the steps so far. */
    public boolean holdsItsPlace(Replica replica) {
        return roster.holdsItsPlace(replica) && !isEnding(replica);
    }

    public boolean isReady(Replica replica) {
        return replica.ready() && !isEnding(replica);
    }

    /** Whether it has been ready for long enough; the plan comes back when it will have been. */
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

    /** Ends those that have ended for good, and those whose node will not come back. */
    public void endUnfit() {
        for (Replica replica : all()) {
            roster.unfit(replica).ifPresent(reason -> end(replica, reason));
            roster.pauseLeft(replica).ifPresent(plan::recheck);
        }
    }

    /** Ends it for one of {@link Reason}: at once where no agent would confirm its end. */
    public void end(Replica replica, String reason) {
        end(replica, reason, roster.nobodyIsLeft(replica));
    }

    /** Tells it to end; the pod is there, and its name taken, until its node confirms. */
    public void endByItsNode(Replica replica, String reason) {
        end(replica, reason, false);
    }

    /** Moves it off a drained node, unless a disruption budget is against that now. */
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
        plan.recheck(BUDGET_LOOKS);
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
