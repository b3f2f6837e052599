// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Lowers the scores of the nodes in one decision for their load and reputation. A node loses at least as much as any
 * node that spreads the pod better, so a penalty never brings replicas closer together.
 */
final class Penalties {
    /** The share of its score that a node loses at full load, and again at the worst reputation. */
    private static final double WEIGHT = 0.2;

    private final PodRequest pod;
    private final TopologyRules around;

    /** The largest penalty among the nodes with at least this {@link Score#spreading}. */
    private final NavigableMap<Double, Double> largest = new TreeMap<>();

    Penalties(PodRequest pod, List<NodeState> candidates, TopologyRules around) {
        this.pod = pod;
        this.around = around;
        for (NodeState node : candidates) {
            if (own(node) > 0) {
                largest.merge(Score.spreading(pod, node, around), own(node), Math::max);
            }
        }
        double soFar = 0;
        for (Map.Entry<Double, Double> level : largest.descendingMap().entrySet()) {
            soFar = Math.max(soFar, level.getValue());
            level.setValue(soFar);
        }
    }

    /** Returns the share of its score that a candidate keeps. */
    double factor(NodeState node) {
        if (largest.isEmpty()) {
            return 1;
        }
        Map.Entry<Double, Double> better = largest.higherEntry(Score.spreading(pod, node, around));
        return 1 - Math.max(own(node), better == null ? 0 : better.getValue());
    }

    private static double own(NodeState node) {
        return WEIGHT * (node.load() + (1 - node.facts().assessment().reputation()));
    }
}
