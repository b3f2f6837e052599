// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.scaling;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.zone.plan.LabelSelectors;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.OwnPods;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.WorkloadPlan;

/** Computes how many evictions a PodDisruptionBudget allows. The API server decrements that number. */
public final class BudgetPlanner {
    /** A granted eviction that is not observed within this time is forgotten. */
    private static final Duration EVICTION_TIMEOUT = Duration.ofMinutes(2);

    private static final String ALLOWED = "DisruptionAllowed";

    private BudgetPlanner() {}

    public static WorkloadPlan plan(PodDisruptionBudget budget, Scene scene) {
        WorkloadPlan plan = new WorkloadPlan();
        PodDisruptionBudgetSpec spec = budget.getSpec();
        PodDisruptionBudgetStatus before =
                Objects.requireNonNullElseGet(budget.getStatus(), PodDisruptionBudgetStatus::new);
        List<Pod> pods = scene.stock().all(Pod.class, budget.getMetadata().getNamespace()).stream()
                .filter(pod -> LabelSelectors.matches(spec.getSelector(), pod))
                .toList();
        Map<String, String> evicted = evicted(before, pods, scene, plan);
        OwnPods states = new OwnPods(pods, 0, scene, plan);
        int healthy = (int) states.all().stream()
                .filter(replica -> states.isReady(replica) && !evicted.containsKey(replica.name()))
                .count();
        boolean isRelative = spec.getMaxUnavailable() != null
                || (spec.getMinAvailable() != null && spec.getMinAvailable().getStrVal() != null);
        Optional<Pod> unknown = pods.stream()
                .filter(pod -> isRelative
                        && !Metadata.isDeleting(pod)
                        && Metadata.controller(pod).isPresent()
                        && Scalable.above(pod, scene.stock()).isEmpty())
                .min(Comparator.comparing(Metadata::name));
        int expected = isRelative ? expected(pods, scene) : pods.size();
        int desired = spec.getMaxUnavailable() == null
                ? Counts.roundedUp(spec.getMinAvailable(), expected, 0)
                : Math.max(0, expected - Counts.roundedUp(spec.getMaxUnavailable(), expected, 0));
        int allowed = expected == 0 || unknown.isPresent() ? 0 : Math.max(0, healthy - desired);
        PodDisruptionBudgetStatus status = before.edit()
                .withObservedGeneration(budget.getMetadata().getGeneration())
                .withExpectedPods(expected)
                .withDesiredHealthy(desired)
                .withCurrentHealthy(healthy)
                .withDisruptionsAllowed(allowed)
                .withDisruptedPods(evicted)
                .withConditions(before.getConditions().stream()
                        .filter(other -> !ALLOWED.equals(other.getType()))
                        .toList())
                .addToConditions(condition(budget, before, allowed, unknown, scene))
                .build();
        plan.status(budget, budget.edit().withStatus(status).build());
        return plan;
    }

    /** Returns the pods whose eviction was granted but is not observed yet. */
    private static Map<String, String> evicted(
            PodDisruptionBudgetStatus before, List<Pod> pods, Scene scene, WorkloadPlan plan) {
        Map<String, String> granted = Objects.requireNonNullElse(before.getDisruptedPods(), Map.of());
        Map<String, String> evicted = new TreeMap<>();
        for (Pod pod : pods) {
            Instant at = Metadata.time(granted.get(Metadata.name(pod))).orElse(Instant.EPOCH);
            Duration left = Duration.between(scene.now(), at.plus(EVICTION_TIMEOUT));
            // A pod created after the eviction only reuses the name.
            if (left.isPositive()
                    && !Metadata.isDeleting(pod)
                    && !Metadata.created(pod).isAfter(at)) {
                evicted.put(Metadata.name(pod), at.toString());
                plan.recheck(left);
            }
        }
        return evicted;
    }

    private static int expected(List<Pod> pods, Scene scene) {
        Map<String, Integer> byOwner = new HashMap<>();
        pods.forEach(pod -> Scalable.above(pod, scene.stock())
                .ifPresent(owner -> byOwner.put(Metadata.uid(owner.object()), owner.replicas())));
        return Counts.bounded(
                byOwner.values().stream().mapToLong(Integer::longValue).sum());
    }

    private static Condition condition(
            PodDisruptionBudget budget,
            PodDisruptionBudgetStatus before,
            int allowed,
            Optional<Pod> unknown,
            Scene scene) {
        String holds = allowed > 0 ? "True" : "False";
        return new ConditionBuilder()
                .withType(ALLOWED)
                .withStatus(holds)
                .withReason(unknown.isPresent() ? "SyncFailed" : allowed > 0 ? "SufficientPods" : "InsufficientPods")
                .withMessage(unknown.map(pod -> "pod " + Metadata.name(pod) + " belongs to no " + Scalable.KINDS
                                + ", so the expected number of pods is unknown; set spec.minAvailable as a number")
                        .orElse(""))
                .withObservedGeneration(budget.getMetadata().getGeneration())
                .withLastTransitionTime(before.getConditions().stream()
                        .filter(last -> ALLOWED.equals(last.getType()) && holds.equals(last.getStatus()))
                        .findFirst()
                        .map(Condition::getLastTransitionTime)
                        .orElse(scene.timestamp()))
                .build();
    }
}
