// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import java.net.InetAddress;
import net.statemesh.machine.Ipv4Range;

/**
 * What the zone has granted to a node.
 *
 * @param id differs for each invitation, also under the same name
 * @param address the node's address in the mesh, which is its InternalIP
 * @param podRange empty for an edge machine
 */
public record NodeAssignment(String id, String name, String address, String podRange, Allocatable allocatable) {
    public NodeAssignment {
        NodeNames.require(name);
        InetAddress _ = InetAddress.ofLiteral(address);
        if (!podRange.isEmpty()) {
            Ipv4Range _ = Ipv4Range.of(podRange);
        }
    }

    public boolean runsPods() {
        return !podRange.isEmpty();
    }
}
