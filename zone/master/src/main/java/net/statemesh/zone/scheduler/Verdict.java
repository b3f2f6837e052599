// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.List;
import java.util.Map;

/**
 * The result for one node.
 *
 * @param refusals empty if the node fits
 * @param scores the scores by name, from 0 to 1; empty if it does not fit
 * @param total the combined score, from 0 to 1
 */
public record Verdict(String node, List<Refusal> refusals, Map<String, Double> scores, double total) {
    public boolean fits() {
        return refusals.isEmpty();
    }
}
