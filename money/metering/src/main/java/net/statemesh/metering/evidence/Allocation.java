// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;

/**
 * A pod or a volume replica on a node, with its size and prices.
 *
 * @param id the pod's UID, or the volume's UID with the node's name
 * @param pod the pod's name; empty for a volume replica
 */
public record Allocation(
        String id,
        String project,
        String workload,
        String pod,
        String node,
        String nodeKey,
        Reservation size,
        Prices prices) {
    /** The subject of the claims that confirm this allocation. */
    public String subject() {
        return pod.isEmpty() ? Claim.NODE : id;
    }
}
