// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import java.util.List;

/**
 * What is known of one {@link Target}. What is not known never adds a replica, and never ends one.
 *
 * @param total of all replicas, in the target's unit
 * @param unknown replicas that may be needed for what was not measured
 */
public record Reading(double total, int unknown) {
    /**
     * Of what single replicas use. Those beyond the wanted count, as a rollout has them, bring their own memory and are no load.
     *
     * @param percents one for each replica that was measured
     */
    public static Reading ofReplicas(List<Double> percents, int wanted) {
        int counted = Math.min(percents.size(), wanted);
        double mean =
                percents.stream().mapToDouble(Double::doubleValue).average().orElse(0);
        return new Reading(mean * counted, wanted - counted);
    }
}
