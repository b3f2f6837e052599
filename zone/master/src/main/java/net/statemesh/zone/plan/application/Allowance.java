// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import net.statemesh.api.Gpus;
import net.statemesh.api.Quantities;
import net.statemesh.api.Sidecars;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.project.ProjectQuota;
import org.jspecify.annotations.Nullable;

/** An amount of quota, either remaining or used. {@link Long#MAX_VALUE} means unlimited. */
public record Allowance(long cpuMillis, long memoryBytes, long pods) {
    public static final Allowance UNLIMITED = new Allowance(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /** Returns the quota that remains after these pods, which may be negative. Finished pods use none. */
    public static Allowance left(@Nullable ProjectQuota quota, Collection<Pod> pods) {
        if (quota == null) {
            return UNLIMITED;
        }
        Allowance used = used(pods);
        return new Allowance(
                quota.cpu() == null ? Long.MAX_VALUE : Quantities.cpuMillis(quota.cpu()) - used.cpuMillis(),
                quota.memory() == null ? Long.MAX_VALUE : Quantities.bytes(quota.memory()) - used.memoryBytes(),
                quota.pods() == null ? Long.MAX_VALUE : quota.pods() - used.pods());
    }

    /**
     * Returns the remaining quota without the terminating pods of lost nodes, which cannot confirm a deletion. Kubernetes also stops
     * counting such a pod when its grace period ends.
     */
    public static Allowance left(ProjectQuota quota, Collection<Pod> pods, Function<String, NodeLife> nodes) {
        return left(quota, pods.stream().filter(pod -> !isStuck(pod, nodes)).toList());
    }

    private static boolean isStuck(Pod pod, Function<String, NodeLife> nodes) {
        String node = pod.getSpec().getNodeName();
        return pod.isMarkedForDeletion() && node != null && nodes.apply(node) == NodeLife.LOST;
    }

    public static Allowance used(Collection<Pod> pods) {
        List<Pod> counted =
                pods.stream().filter(pod -> !StatusConditions.isFinished(pod)).toList();
        return new Allowance(
                counted.stream().mapToLong(Allowance::cpuMillis).sum(),
                counted.stream().mapToLong(Allowance::memoryBytes).sum(),
                counted.size());
    }

    int fits(Pod pod) {
        long fits = Math.min(pods, Math.min(perPod(cpuMillis, cpuMillis(pod)), perPod(memoryBytes, memoryBytes(pod))));
        return Math.clamp(fits, 0, Integer.MAX_VALUE);
    }

    String describe() {
        List<String> parts = new ArrayList<>();
        if (cpuMillis != Long.MAX_VALUE) {
            parts.add(Quantities.ofCpuMillis(Math.max(0, cpuMillis)) + " CPU");
        }
        if (memoryBytes != Long.MAX_VALUE) {
            parts.add(Quantities.ofBytes(Math.max(0, memoryBytes)) + " memory");
        }
        if (pods != Long.MAX_VALUE) {
            parts.add(Math.max(0, pods) + " replicas");
        }
        return String.join(", ", parts);
    }

    public static long cpuMillis(Pod pod) {
        return reserved(pod, "cpu", Quantities::cpuMillis);
    }

    public static long memoryBytes(Pod pod) {
        return reserved(pod, "memory", Quantities::bytes);
    }

    public static long gpus(Pod pod) {
        return reserved(pod, Gpus.RESOURCE, Quantities::count);
    }

    private static long perPod(long left, long each) {
        return each == 0 ? Long.MAX_VALUE : left / each;
    }

    /**
     * Counts as Kubernetes does: the pod-level request, or else the containers' peak request, plus the pod overhead.
     */
    private static long reserved(Pod pod, String resource, ToLongFunction<@Nullable Quantity> amount) {
        PodSpec spec = pod.getSpec();
        Quantity whole = requests(spec.getResources()).get(resource);
        Map<String, Quantity> overhead = Objects.requireNonNullElse(spec.getOverhead(), Map.of());
        return amount.applyAsLong(overhead.get(resource))
                + (whole == null
                        ? Sidecars.<Long>mostAtOneTime(
                                spec,
                                container -> amount.applyAsLong(
                                        requests(container.getResources()).get(resource)),
                                0L,
                                Long::sum,
                                Math::max)
                        : amount.applyAsLong(whole));
    }

    private static Map<String, Quantity> requests(@Nullable ResourceRequirements resources) {
        return resources == null || resources.getRequests() == null ? Map.of() : resources.getRequests();
    }
}
