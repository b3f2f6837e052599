// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import java.util.List;

/**
 * A measurement of one {@link Target}. Missing data never adds or removes a replica.
 *
 * @param total the sum over all replicas, in the target's unit
 * @param unknown the number of replicas that the unmeasured load may need
 */
public record Reading(double total, int unknown) {
    /**
     * Sums the usage of at most {@code wanted} replicas, because a rollout's surge adds memory but no load.
     *
     * @param percents one value per measured replica
     */
    public static Reading ofReplicas(List<Double> percents, int wanted) {
        int counted = Math.min(percents.size(), wanted);
        double mean =
                percents.stream().mapToDouble(Double::doubleValue).average().orElse(0);
        return new Reading(mean * counted, wanted - counted);
    }
}
