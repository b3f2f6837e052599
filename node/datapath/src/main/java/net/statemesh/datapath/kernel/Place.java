// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import net.statemesh.machine.Ipv4Range;

/**
 * A node's network configuration.
 *
 * @param zone all addresses of the zone
 * @param nodes the addresses of its nodes
 * @param gateway this node's address as its pods see it
 */
public record Place(Ipv4Range zone, Ipv4Range nodes, Ipv4Range gateway) {
    private static final int QUARTER = 2;

    /** Returns the zone's Service range: its last quarter, which has no nodes or pods. */
    public static Ipv4Range servicesOf(Ipv4Range zone) {
        int prefix = zone.prefix() + QUARTER;
        return new Ipv4Range(zone.first() | 3 << (Integer.SIZE - prefix), prefix);
    }

    Ipv4Range services() {
        return servicesOf(zone);
    }
}
