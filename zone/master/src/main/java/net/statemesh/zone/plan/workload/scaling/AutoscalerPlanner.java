// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.scaling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerCondition;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.zone.plan.LabelSelectors;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Note;
import net.statemesh.zone.plan.workload.Pods;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.Stock;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.plan.workload.Write;

/** Plans a HorizontalPodAutoscaler: the highest proposal of its metrics, damped and clamped to its range. */
public final class AutoscalerPlanner {
    /** The evaluation interval. */
    public static final Duration PERIOD = Duration.ofSeconds(15);

    private static final String ABLE = "AbleToScale";
    private static final String ACTIVE = "ScalingActive";
    private static final String LIMITED = "ScalingLimited";

    private final HorizontalPodAutoscaler scaler;
    private final HorizontalPodAutoscalerSpec spec;
    private final Scene scene;
    private final WorkloadPlan plan = new WorkloadPlan();
    private final HorizontalPodAutoscalerStatus status;
    private final Map<String, HorizontalPodAutoscalerCondition> conditions = new LinkedHashMap<>();

    private AutoscalerPlanner(HorizontalPodAutoscaler scaler, Scene scene) {
        this.scaler = scaler;
        this.spec = scaler.getSpec();
        this.scene = scene;
        this.status = Objects.requireNonNullElseGet(scaler.getStatus(), HorizontalPodAutoscalerStatus::new)
                .edit()
                .withObservedGeneration(scaler.getMetadata().getGeneration())
                .build();
        status.getConditions().forEach(condition -> conditions.put(condition.getType(), condition));
    }

    public static Optional<Scalable> target(HorizontalPodAutoscaler scaler, Stock stock) {
        CrossVersionObjectReference target = scaler.getSpec().getScaleTargetRef();
        return Scalable.find(stock, target.getKind(), scaler.getMetadata().getNamespace(), target.getName());
    }

    /** Plans from the usage of the target's pods, by pod name. */
    public static WorkloadPlan plan(
            HorizontalPodAutoscaler scaler, Map<String, PodMetrics> usage, Damping damping, Scene scene) {
        AutoscalerPlanner planner = new AutoscalerPlanner(scaler, scene);
        target(scaler, scene.stock())
                .ifPresentOrElse(target -> planner.decide(target, usage, damping), planner::missTarget);
        planner.status.setConditions(List.copyOf(planner.conditions.values()));
        planner.plan.status(scaler, scaler.edit().withStatus(planner.status).build());
        return planner.plan;
    }

    private void missTarget() {
        CrossVersionObjectReference target = spec.getScaleTargetRef();
        status.setDesiredReplicas(Counts.of(status.getDesiredReplicas()));
        fail(
                ABLE,
                "FailedGetScale",
                "spec.scaleTargetRef is " + target.getKind() + "/" + target.getName()
                        + ", which does not exist; the accepted value is a " + Scalable.KINDS + " in this namespace");
    }

    private void decide(Scalable target, Map<String, PodMetrics> usage, Damping damping) {
        int current = target.replicas();
        int least = Objects.requireNonNullElse(spec.getMinReplicas(), 1);
        status.setCurrentReplicas(Counts.unlessZero(current));
        status.setDesiredReplicas(current);
        set(ABLE, true, "ReadyForNewScale", "recommended size matches current size");
        if (current == 0) {
            set(ACTIVE, false, "ScalingDisabled", "scaling is disabled since the replica count of the target is zero");
        } else if (current < least || current > spec.getMaxReplicas()) {
            resize(
                    target,
                    Math.clamp(current, least, spec.getMaxReplicas()),
                    "the number of replicas was outside of minReplicas and maxReplicas");
        } else {
            propose(target, usage).ifPresent(proposal -> follow(target, proposal, least, damping));
        }
    }

    /** While a metric is unknown, the others can scale up but not down. */
    private Optional<Proposal> propose(Scalable target, Map<String, PodMetrics> usage) {
        List<Pod> pods = scene.stock().all(Pod.class, scaler.getMetadata().getNamespace()).stream()
                .filter(pod -> LabelSelectors.matches(target.selector(), pod)
                        && !Metadata.isDeleting(pod)
                        && !Pods.isFinished(pod))
                .toList();
        List<Proposal> proposals = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (MetricSpec metric : spec.getMetrics()) {
            try {
                proposals.add(Proposal.of(metric, target.replicas(), pods, usage));
            } catch (Proposal.UnknownException e) {
                unknown.add(e.getMessage());
            }
        }
        status.setCurrentMetrics(proposals.stream().map(Proposal::status).toList());
        Optional<Proposal> highest = proposals.stream()
                .max(Comparator.comparingInt(Proposal::replicas))
                .filter(proposal -> unknown.isEmpty() || proposal.replicas() > target.replicas());
        highest.ifPresentOrElse(
                proposal ->
                        set(ACTIVE, true, "ValidMetricFound", "the number of replicas follows " + proposal.metric()),
                () -> fail(ACTIVE, "FailedGetResourceMetric", String.join("; ", unknown)));
        return highest;
    }

    private void follow(Scalable target, Proposal proposal, int least, Damping damping) {
        int current = target.replicas();
        int stable = damping.stabilised(spec.getBehavior(), current, proposal.replicas(), scene.now());
        int inRange = Math.clamp(stable, least, spec.getMaxReplicas());
        int next = damping.limited(spec.getBehavior(), current, inRange, scene.now());
        if (stable != proposal.replicas()) {
            set(
                    ABLE,
                    true,
                    stable > proposal.replicas() ? "ScaleDownStabilized" : "ScaleUpStabilized",
                    "recent recommendations delay the change");
        }
        if (next != inRange) {
            set(
                    LIMITED,
                    true,
                    next < inRange ? "ScaleUpLimit" : "ScaleDownLimit",
                    "the number changes faster than spec.behavior allows");
        } else if (inRange != stable) {
            set(
                    LIMITED,
                    true,
                    inRange < stable ? "TooManyReplicas" : "TooFewReplicas",
                    "the wanted number is outside of minReplicas and maxReplicas");
        } else {
            set(LIMITED, false, "DesiredWithinRange", "the desired count is within the acceptable range");
        }
        if (next != current) {
            resize(target, next, proposal.metric() + (next > current ? " above target" : " below target"));
        }
    }

    private void resize(Scalable target, int replicas, String why) {
        plan.add(
                new Write.Resize(target.object(), replicas),
                Note.normal("SuccessfulRescale", "New size: " + replicas + "; reason: " + why));
        status.setDesiredReplicas(replicas);
        status.setLastScaleTime(scene.timestamp());
        set(ABLE, true, "SucceededRescale", "the target was scaled to " + replicas);
    }

    private void fail(String type, String reason, String message) {
        set(type, false, reason, message);
        plan.tell(Note.warning(reason, message));
    }

    private void set(String type, boolean holds, String reason, String message) {
        String text = holds ? "True" : "False";
        String since = status.getConditions().stream()
                .filter(last -> type.equals(last.getType()) && text.equals(last.getStatus()))
                .findFirst()
                .map(HorizontalPodAutoscalerCondition::getLastTransitionTime)
                .orElse(scene.timestamp());
        conditions.put(type, new HorizontalPodAutoscalerCondition(since, message, null, reason, text, type));
    }
}
