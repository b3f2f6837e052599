// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.price;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Gpus;
import net.statemesh.api.Quantities;
import net.statemesh.api.Sidecars;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Requirements;
import org.jspecify.annotations.Nullable;

/**
 * The resources that are billed by the second. The factories for replicas clamp CPU and memory, so no pod is free; the
 * constructor does not.
 */
public record Reservation(long cpuMillis, long memoryMib, long gpus, long storageMib) {
    public static final Reservation NONE = new Reservation(0, 0, 0, 0);

    /** A container without a memory limit may use this much, or twice its request if that is more. */
    public static final long DEFAULT_MEMORY_LIMIT_BYTES = 2L << 30;

    // Without a minimum, a pod that requests nothing would be free.
    private static final long MIN_CPU_MILLIS = 10;
    private static final long MIN_MEMORY_MIB = 16;
    private static final long MIB = 1L << 20;

    /**
     * The upper bound for a pod's millicores and MiB. It exceeds any machine, and keeps an absurd request from
     * overflowing the zone's sums.
     */
    private static final long MAX_SIZE = 1L << 26;

    private static final long MAX_GPUS = 9999;

    private static final ResourceRequirements UNDECLARED = new ResourceRequirements();

    public static Reservation ofReplica(long cpuMillis, long memoryBytes, long gpus) {
        return new Reservation(
                Math.clamp(cpuMillis, MIN_CPU_MILLIS, MAX_SIZE),
                Math.clamp(Math.ceilDiv(memoryBytes, MIB), MIN_MEMORY_MIB, MAX_SIZE),
                gpus,
                0);
    }

    /** One replica of a volume. */
    public static Reservation ofStorage(long sizeBytes) {
        return new Reservation(0, 0, 0, Math.ceilDiv(sizeBytes, MIB));
    }

    /**
     * What a pod is charged for: its limits, and at least its requests. A container without a memory limit is charged
     * as {@link #DEFAULT_MEMORY_LIMIT_BYTES} describes. The limits of an init container count only while it runs.
     */
    public static Reservation of(Pod pod) {
        return ofReplica(
                charged(pod, "cpu", Quantities::cpuMillis, Math::max),
                charged(pod, "memory", Quantities::bytes, Reservation::chargedMemory),
                gpus(pod));
    }

    /** The effective requests of a pod, including its init containers and sidecars. */
    public static Reservation requestedBy(Pod pod) {
        return ofReplica(
                request(pod, "cpu", Quantities::cpuMillis), request(pod, "memory", Quantities::bytes), gpus(pod));
    }

    /** What {@link #of(Pod)} will return for each replica of an application, once its init containers have finished. */
    public static Reservation perReplica(ApplicationSpec spec) {
        return ofReplica(
                charged(spec, amounts -> Quantities.cpuMillis(amounts.cpu()), Math::max),
                charged(spec, amounts -> Quantities.bytes(amounts.memory()), Reservation::chargedMemory),
                Optional.ofNullable(spec.requirements()).map(Requirements::gpus).orElse(0));
    }

    /** The quantity that one second adds to a meter. */
    public long size(Meter meter) {
        return switch (meter) {
            case CPU -> cpuMillis;
            case MEMORY -> memoryMib;
            case GPU -> gpus;
            case STORAGE -> storageMib;
            case EGRESS, INTERNET, REGION -> 0;
        };
    }

    public Reservation times(long count) {
        return new Reservation(cpuMillis * count, memoryMib * count, gpus * count, storageMib * count);
    }

    public Reservation plus(Reservation other) {
        return new Reservation(
                cpuMillis + other.cpuMillis,
                memoryMib + other.memoryMib,
                gpus + other.gpus,
                storageMib + other.storageMib);
    }

    /** Kubernetes treats a limit of zero as no limit. */
    private static long chargedMemory(long request, long limit) {
        return limit > 0 ? Math.max(request, limit) : Math.max(DEFAULT_MEMORY_LIMIT_BYTES, sum(request, request));
    }

    /** @param rule returns a container's charged amount, given its request and its limit or else zero */
    private static long charged(
            ApplicationSpec spec, ToLongFunction<ComputeResources.Amounts> amount, LongBinaryOperator rule) {
        ToLongFunction<ContainerSpec> request =
                container -> amount.applyAsLong(ComputeResources.effectiveRequests(container.resources()));
        ToLongFunction<ContainerSpec> limit = container -> Optional.ofNullable(container.resources())
                .map(ComputeResources::limits)
                .map(amount::applyAsLong)
                .orElse(0L);
        return Math.max(
                spec.containers().stream()
                        .mapToLong(each -> rule.applyAsLong(request.applyAsLong(each), limit.applyAsLong(each)))
                        .reduce(0, Reservation::sum),
                spec.initContainers().stream().mapToLong(request).max().orElse(0));
    }

    private static long charged(
            Pod pod, String resource, ToLongFunction<@Nullable Quantity> amount, LongBinaryOperator rule) {
        long limit = amount.applyAsLong(
                declared(pod.getSpec().getResources()).getLimits().get(resource));
        if (limit <= 0) {
            Set<String> idle = idleInitContainers(pod);
            limit = peak(pod, container -> {
                ResourceRequirements own = declared(container.getResources());
                return idle.contains(container.getName())
                        ? 0L
                        : rule.applyAsLong(
                                amount.applyAsLong(own.getRequests().get(resource)),
                                amount.applyAsLong(own.getLimits().get(resource)));
            });
        }
        return Math.max(limit, request(pod, resource, amount));
    }

    private static Set<String> idleInitContainers(Pod pod) {
        Set<String> idle = pod.getSpec().getInitContainers().stream()
                .filter(init -> !Sidecars.isSidecar(init))
                .map(Container::getName)
                .collect(Collectors.toCollection(HashSet::new));
        Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getInitContainerStatuses().stream())
                .filter(init -> init.getState() != null && init.getState().getRunning() != null)
                .forEach(init -> idle.remove(init.getName()));
        return idle;
    }

    /** A kubelet starts no container of a pod until the device plugins have allocated all of its devices. */
    private static long gpus(Pod pod) {
        long devices = Gpus.CHARGED.stream()
                .mapToLong(resource -> request(pod, resource, Quantities::count))
                .reduce(0, Reservation::sum);
        return Math.clamp(devices, 0, MAX_GPUS);
    }

    private static long request(Pod pod, String resource, ToLongFunction<@Nullable Quantity> amount) {
        Quantity whole = declared(pod.getSpec().getResources()).getRequests().get(resource);
        return whole != null
                ? amount.applyAsLong(whole)
                : peak(
                        pod,
                        container -> amount.applyAsLong(
                                declared(container.getResources()).getRequests().get(resource)));
    }

    private static long peak(Pod pod, Function<Container, Long> own) {
        return Sidecars.mostAtOneTime(pod.getSpec(), own, 0L, Reservation::sum, Long::max);
    }

    private static ResourceRequirements declared(@Nullable ResourceRequirements resources) {
        return Objects.requireNonNullElse(resources, UNDECLARED);
    }

    /** Saturates, so that absurd limits cannot add up to a small amount. */
    private static long sum(long first, long second) {
        return Math.min(first, Long.MAX_VALUE / 2) + Math.min(second, Long.MAX_VALUE / 2);
    }
}
