// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Keeps the nodes sorted by free capacity, in each policy's order of preference. */
final class CapacityOrder {
    private static final double SHARE_SCALE = 1e9;

    private record SortKey(long amount, String node) {
        static final Comparator<SortKey> ORDER =
                Comparator.comparingLong(SortKey::amount).thenComparing(SortKey::node);
    }

    private final NavigableMap<SortKey, NodeState> emptiestFirst = new TreeMap<>(SortKey.ORDER);
    private final NavigableMap<SortKey, NodeState> leastCpuFirst = new TreeMap<>(SortKey.ORDER);

    void add(NodeState node) {
        emptiestFirst.put(share(node), node);
        leastCpuFirst.put(cpu(node), node);
    }

    /** Must be called before the node's free capacity changes. */
    void remove(NodeState node) {
        emptiestFirst.remove(share(node));
        leastCpuFirst.remove(cpu(node));
    }

    int size() {
        return emptiestFirst.size();
    }

    /** Returns the nodes, best first. Packing omits those with too little free CPU. */
    Collection<NodeState> promising(Policy policy, long cpuMillis) {
        return switch (policy) {
            case SPREADING -> emptiestFirst.values();
            case PACKING ->
                leastCpuFirst.tailMap(new SortKey(cpuMillis, ""), true).values();
        };
    }

    /** Returns the nodes that {@link #promising} omits. */
    Collection<NodeState> others(Policy policy, long cpuMillis) {
        return switch (policy) {
            case SPREADING -> List.of();
            case PACKING ->
                leastCpuFirst.headMap(new SortKey(cpuMillis, ""), false).values();
        };
    }

    static Comparator<NodeState> by(Policy policy) {
        return switch (policy) {
            case SPREADING -> Comparator.comparing(CapacityOrder::share, SortKey.ORDER);
            case PACKING -> Comparator.comparing(CapacityOrder::cpu, SortKey.ORDER);
        };
    }

    /** Returns the mean free share of CPU and memory, from 0 to 1. */
    static double freeShare(Resources free, Resources allocatable) {
        return (share(free.cpuMillis(), allocatable.cpuMillis()) + share(free.memoryBytes(), allocatable.memoryBytes()))
                / 2;
    }

    private static double share(long part, long whole) {
        return whole <= 0 ? 0 : Math.clamp((double) part / whole, 0, 1);
    }

    private static SortKey share(NodeState node) {
        double share = freeShare(node.free(), node.facts().allocatable());
        return new SortKey(-Math.round(share * SHARE_SCALE), node.name());
    }

    private static SortKey cpu(NodeState node) {
        return new SortKey(node.free().cpuMillis(), node.name());
    }
}
