// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.NodeErrors;

/**
 * The addresses that a zone has granted to a node.
 *
 * @param address the node's address in the mesh
 * @param pods the range of its pods
 */
public record NodeAddresses(ZoneAddresses zone, Ipv4Range address, Ipv4Range pods) {
    public NodeAddresses {
        if (address.prefix() != Integer.SIZE || !zone.machines().contains(address)) {
            throw notAccepted("the node address " + address, "one address in " + zone.machines());
        }
        if (!zone.isPodRange(pods)) {
            throw notAccepted(
                    "the pod range " + pods,
                    "a /24 from " + zone.podRange(0) + " to " + zone.podRange(zone.maxNodes() - 1));
        }
    }

    /** The address at which pods see the node. */
    public Ipv4Range gateway() {
        return new Ipv4Range(pods.first() + 1, Integer.SIZE);
    }

    private static StateMeshException notAccepted(String what, String accepted) {
        return new StateMeshException(
                NodeErrors.CONFIGURATION,
                what + " does not fit the zone's range.",
                List.of("accepted: " + accepted),
                List.of("use the addresses that the zone granted when the node joined"));
    }
}
