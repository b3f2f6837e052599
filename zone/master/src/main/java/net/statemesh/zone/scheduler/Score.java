// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import net.statemesh.api.node.Seat;

/**
 * One scoring criterion, which rates a node from 0 to 1.
 *
 * @param applies whether it counts for this pod and node
 */
record Score(String name, double weight, BiPredicate<PodRequest, NodeState> applies, Rate rate) {
    /** Rates a node. {@code around} evaluates the pod's spread and affinity rules. */
    interface Rate {
        double of(PodRequest pod, NodeState node, TopologyRules around);
    }

    /**
     * A year of proofs in ten-minute slots. The score is concave and capped, so that the oldest machines do not get all
     * the work.
     */
    private static final double FULL_HEIGHT_LOG = Math.log1p(52_560);

    private static final Score TOWER_HEIGHT = new Score(
            "TowerHeight",
            1, // The weight is below the penalty for a second replica on one node.
            (pod, node) -> node.facts().seat().state() == Seat.State.ELECTED,
            (pod, node, around) ->
                    Math.min(1, Math.log1p((double) node.facts().seat().height()) / FULL_HEIGHT_LOG));
    /**
     * A discount closes up to this share of the gap to a perfect score. That is less than a second replica on the node
     * costs.
     */
    private static final double PRICE_WEIGHT = 0.25;

    private static final Score IMAGE_LOCALITY =
            new Score("ImageLocality", 1, Score::always, (pod, node, around) -> images(pod, node));
    /** Reads are local on a node with a volume replica. */
    private static final Score VOLUME_LOCALITY = new Score(
            "VolumeLocality",
            3,
            (pod, node) -> !pod.copiesOn().isEmpty(),
            (pod, node, around) -> pod.copiesOn().contains(node.facts().name()) ? 1 : 0);

    private static final Score SPREAD_RULES = new Score(
            "SpreadRules",
            4,
            (pod, node) -> !pod.spread().isEmpty(),
            (pod, node, around) -> around.spreadRate(node.facts()));
    private static final Score NEIGHBOURS = new Score(
            "Neighbours",
            4,
            (pod, node) -> !(pod.near().isEmpty() && pod.apart().isEmpty()),
            (pod, node, around) -> around.neighbourRate(node.facts()));

    private static final Score SPREAD =
            new Score("Spread", 3, Score::always, (pod, node, around) -> 1 / (1 + around.crowding(node)));

    private static final List<Score> SPREADING = List.of(
            SPREAD,
            new Score("LeastLoaded", 2, Score::always, (pod, node, around) -> free(pod, node)),
            TOWER_HEIGHT,
            VOLUME_LOCALITY,
            IMAGE_LOCALITY,
            SPREAD_RULES,
            NEIGHBOURS);
    private static final List<Score> PACKING = List.of(
            new Score("MostLoaded", 4, Score::always, (pod, node, around) -> 1 - free(pod, node)),
            TOWER_HEIGHT,
            VOLUME_LOCALITY,
            IMAGE_LOCALITY,
            SPREAD_RULES,
            NEIGHBOURS);

    /** Returns the weighted mean of the scores with the price bonus, from 0 to 1. */
    static double total(PodRequest pod, NodeState node, TopologyRules around) {
        double total = 0;
        double weights = 0;
        for (Score score : of(pod.policy())) {
            if (score.applies.test(pod, node)) {
                total += score.rate.of(pod, node, around) * score.weight;
                weights += score.weight;
            }
        }
        double mean = total / weights;
        return mean + (1 - mean) * PRICE_WEIGHT * node.facts().discount();
    }

    /** Returns the weighted sum of the scores that keep replicas apart. */
    static double spreading(PodRequest pod, NodeState node, TopologyRules around) {
        return (pod.policy() == Policy.SPREADING ? SPREAD.weighted(pod, node, around) : 0)
                + SPREAD_RULES.weighted(pod, node, around)
                + NEIGHBOURS.weighted(pod, node, around);
    }

    private double weighted(PodRequest pod, NodeState node, TopologyRules around) {
        return weight * rate.of(pod, node, around);
    }

    static Map<String, Double> rates(PodRequest pod, NodeState node, TopologyRules around) {
        Map<String, Double> rates = new LinkedHashMap<>();
        for (Score score : of(pod.policy())) {
            if (score.applies.test(pod, node)) {
                rates.put(score.name, score.rate.of(pod, node, around));
            }
        }
        if (node.facts().assessment().observed() || node.load() > 0) {
            rates.put("MeasuredLoad", 1 - node.load());
            rates.put("Reputation", node.facts().assessment().reputation());
        }
        if (node.facts().discount() > 0) {
            rates.put("Price", node.facts().discount());
        }
        return rates;
    }

    private static List<Score> of(Policy policy) {
        return switch (policy) {
            case SPREADING -> SPREADING;
            case PACKING -> PACKING;
        };
    }

    private static boolean always(PodRequest pod, NodeState node) {
        return true;
    }

    /** Returns the mean share of CPU and memory that stays free with the pod. */
    private static double free(PodRequest pod, NodeState node) {
        return CapacityOrder.freeShare(
                node.free().minus(pod.resources()), node.facts().allocatable());
    }

    private static double images(PodRequest pod, NodeState node) {
        if (pod.images().isEmpty()) {
            return 0;
        }
        int present = 0;
        for (String image : pod.images()) {
            present += node.facts().images().contains(image) ? 1 : 0;
        }
        return (double) present / pod.images().size();
    }
}
