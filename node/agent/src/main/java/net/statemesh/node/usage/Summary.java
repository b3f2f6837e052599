// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.usage;

import java.util.List;
import net.statemesh.datapath.kernel.Traffic;
import org.jspecify.annotations.Nullable;

/** The resource usage of a node and its pods, in the format of the kubelet's {@code /stats/summary}. */
public record Summary(NodeStats node, List<PodStats> pods) {

    /** The usage of the parent cgroup of all pods. */
    public record NodeStats(String nodeName, CpuStats cpu, MemoryStats memory) {}

    public record PodStats(
            PodReference podRef,
            CpuStats cpu,
            MemoryStats memory,
            @Nullable NetworkStats network,
            List<ContainerStats> containers) {}

    public record PodReference(String name, String namespace, String uid) {}

    public record ContainerStats(String name, CpuStats cpu, MemoryStats memory) {}

    /**
     * CPU usage.
     *
     * @param time the time of the sample, in RFC 3339
     * @param usageNanoCores nanoseconds of CPU time per second since the previous sample
     * @param usageCoreNanoSeconds the cumulative CPU time
     */
    public record CpuStats(String time, long usageNanoCores, long usageCoreNanoSeconds) {}

    /**
     * A pod's traffic since its veth was created.
     *
     * @param traffic a breakdown by peer, which the kubelet does not provide
     */
    public record NetworkStats(String time, String name, long rxBytes, long txBytes, Traffic traffic) {}

    public record MemoryStats(String time, long usageBytes, long workingSetBytes) {}
}
