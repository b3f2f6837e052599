// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.ContainerMetrics;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.StatusConditions;

/** Computes replicas' usage as a percentage of their requests. */
public final class ReplicaUse {
    /** Startup usage is ignored, because more replicas would not reduce it. */
    static final Duration WARM_UP = Duration.ofSeconds(30);

    private static final double PERCENT = 100;

    private ReplicaUse() {}

    /**
     * Returns a percentage for each ready, warmed-up replica with metrics for all containers.
     *
     * @param measured the metrics by pod name
     */
    public static List<Double> percents(
            Target target, List<Pod> replicas, Map<String, PodMetrics> measured, Instant now) {
        return replicas.stream()
                .filter(pod -> serves(pod, now))
                .flatMap(pod ->
                        Optional.ofNullable(measured.get(pod.getMetadata().getName()))
                                .flatMap(use -> percent(target, pod, use))
                                .stream())
                .toList();
    }

    private static boolean serves(Pod pod, Instant now) {

        return StatusConditions.isReady(pod)
                && pod.getMetadata().getDeletionTimestamp() == null
                && !ObjectMetadata.annotations(pod).containsKey(Annotations.DRAINING_SINCE)
                && StatusConditions.of(pod, StatusConditions.READY)
                        .map(PodCondition::getLastTransitionTime)
                        .map(since -> !Instant.parse(since).plus(WARM_UP).isAfter(now))
                        .orElse(true);
    }

    private static Optional<Double> percent(Target target, Pod pod, PodMetrics use) {
        double used = 0;
        double requested = 0;
        for (Container container : pod.getSpec().getContainers()) {
            Optional<ContainerMetrics> its = use.getContainers().stream()
                    .filter(each -> each.getName().equals(container.getName()))
                    .findFirst();
            if (its.isEmpty() || container.getResources() == null) {
                return Optional.empty();
            }
            used += amount(target, its.get().getUsage());
            double request = amount(target, container.getResources().getRequests());
            requested += request > 0
                    ? request
                    : amount(target, container.getResources().getLimits());
        }
        return requested > 0 ? Optional.of(PERCENT * used / requested) : Optional.empty();
    }

    private static double amount(Target target, Map<String, Quantity> amounts) {
        return target == Target.CPU
                ? Quantities.cpuMillis(amounts.get("cpu"))
                : Quantities.bytes(amounts.get("memory"));
    }
}
