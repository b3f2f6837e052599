// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import java.util.List;

/**
 * A change of a node's standing.
 *
 * @param atMillis on the master's monotonic clock
 * @param silentMillis time since the node's last direct heartbeat
 * @param phi negative decimal logarithm of the probability that this silence is harmless
 * @param testimonies the witnesses' reports, for a death
 */
public record Verdict(
        int node,
        Standing before,
        Standing standing,
        long atMillis,
        long silentMillis,
        double phi,
        List<Testimony> testimonies) {
    public Verdict {
        testimonies = List.copyOf(testimonies);
    }
}
