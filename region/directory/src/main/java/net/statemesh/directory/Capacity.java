// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.List;
import java.util.Objects;

/**
 * The resources of a zone's nodes.
 *
 * @param availableNodes those that accept new replicas; the other fields describe only these
 * @param largestFree the free resources of up to {@link #MAX_LISTED_NODES} nodes with the most free memory
 */
public record Capacity(int nodes, int availableNodes, Size total, Size free, List<Size> largestFree) {
    public static final int MAX_LISTED_NODES = 256;

    public record Size(long cpuMillis, long memoryBytes) {
        public static final Size ZERO = new Size(0, 0);

        public Size plus(Size other) {
            return new Size(cpuMillis + other.cpuMillis, memoryBytes + other.memoryBytes);
        }

        /** The result is never negative. */
        public Size minus(Size other) {
            return new Size(Math.max(0, cpuMillis - other.cpuMillis), Math.max(0, memoryBytes - other.memoryBytes));
        }
    }

    public Capacity {
        Objects.requireNonNull(total, "total");
        Objects.requireNonNull(free, "free");
        largestFree = List.copyOf(largestFree);
    }

    /** Returns how many such replicas fit on the listed nodes. A replica cannot span nodes. */
    public long fitting(Size replica) {
        return largestFree.stream()
                .mapToLong(node -> Math.clamp(
                        Math.min(
                                node.cpuMillis / Math.max(1, replica.cpuMillis),
                                node.memoryBytes / Math.max(1, replica.memoryBytes)),
                        0,
                        Integer.MAX_VALUE))
                .sum();
    }
}
