// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

/**
 * A zone's latest election.
 *
 * @param epoch at whose end it was; 0 before the first
 * @param elected how many towers
 * @param lowestHeight of those
 */
public record Election(long epoch, int elected, long lowestHeight) {
    /** Whether a tower of this zone is in its node set. */
    public boolean hasElected(Tower tower) {
        return epoch > 0 && tower.electedAt() == epoch && tower.stands();
    }
}
