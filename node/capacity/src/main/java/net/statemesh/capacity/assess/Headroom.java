// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeStanding.Capacity;

/** Computes what an honest node can give to a challenge, whatever its customers' pods do. Pure. */
final class Headroom {
    /** The kubelet gives a pod one unit of {@code cpu.weight}, and another for each such part of its request. */
    private static final long MILLIS_PER_WEIGHT = 26;

    private Headroom() {}

    /** Admission policies keep the allocatable CPU and memory within the terms on which the node joined. */
    static Capacity offer(Node node) {
        Map<String, Quantity> amounts =
                node.getStatus() == null ? Map.of() : node.getStatus().getAllocatable();
        return new Capacity(
                Quantities.cpuMillis(amounts.get("cpu")),
                Quantities.bytes(amounts.get("memory")),
                Quantities.bytes(amounts.get("ephemeral-storage")),
                0);
    }

    /** Returns the memory and CPU that the pods' limits leave, but at least the challenge pod's fair share of the CPU. */
    static Capacity of(Capacity offer, List<Pod> pods) {
        long cpu = offer.cpuMillis();
        long memory = offer.memoryBytes();
        long own = weight(NodeStanding.CHALLENGE_CPU_MILLIS);
        double weights = own;
        for (Pod pod : pods) {
            if (!StatusConditions.isFinished(pod)
                    && !NodeStanding.CHALLENGE_NAMESPACE.equals(
                            pod.getMetadata().getNamespace())) {
                PodSpec spec = pod.getSpec();
                cpu = left(cpu, spec, limits -> Quantities.cpuMillis(limits.get("cpu")));
                memory = left(memory, spec, limits -> Quantities.bytes(limits.get("memory")));
                weights += weight(Stream.concat(
                                        Stream.ofNullable(spec.getResources()),
                                        containers(spec).map(Container::getResources))
                                .filter(Objects::nonNull)
                                .mapToLong(resources -> Quantities.cpuMillis(
                                        resources.getRequests().get("cpu")))
                                .sum()
                        + Quantities.cpuMillis(spec.getOverhead().get("cpu")));
            }
        }
        return new Capacity(Math.max(cpu, (long) Math.ceil(offer.cpuMillis() * own / weights)), memory, 0, 0);
    }

    /** A container without a limit can take everything. */
    private static long left(long free, PodSpec pod, ToLongFunction<Map<String, Quantity>> amount) {
        return containers(pod)
                .map(Container::getResources)
                .mapToLong(resources -> resources == null ? 0 : amount.applyAsLong(resources.getLimits()))
                .reduce(
                        free - amount.applyAsLong(pod.getOverhead()),
                        (rest, limit) -> limit <= 0 || limit >= rest ? 0 : rest - limit);
    }

    private static Stream<Container> containers(PodSpec pod) {
        return Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream());
    }

    private static long weight(long requestMillis) {
        return 1 + requestMillis / MILLIS_PER_WEIGHT;
    }
}
