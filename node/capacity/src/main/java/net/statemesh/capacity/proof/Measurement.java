// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import net.statemesh.api.node.NodeStanding.Capacity;

/**
 * What one prover has proved.
 *
 * @param proved at most what was asked
 * @param slowness the share of the asked CPU that was missing, from 0 to 1
 * @param message why the challenge ended early, or empty; it contains no text from the prover
 */
public record Measurement(Outcome outcome, Capacity proved, double slowness, String message) {
    /** Says whether a measurement is evidence about the node. */
    public enum Outcome {
        MEASURED,
        /** The prover never responded. The cause can be the network of either side. */
        UNREACHABLE,
        /** The verifier failed or was paused. This must not count against the node. */
        VERIFIER_FAILED
    }
}
