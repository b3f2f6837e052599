// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

/**
 * A zone's latest election.
 *
 * @param epoch the epoch at whose end it took place; 0 before the first
 * @param elected the number of elected towers
 * @param lowestHeight the lowest height among them
 */
public record Election(long epoch, int elected, long lowestHeight) {
    /** Returns whether a tower of this zone is in the node set. */
    public boolean hasElected(Tower tower) {
        return epoch > 0 && tower.electedAt() == epoch && tower.stands();
    }
}
