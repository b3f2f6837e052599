// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import java.util.List;
import net.statemesh.datapath.kernel.Place;
import net.statemesh.machine.Ipv4Range;

/** The addresses of a local zone, which always has a /16. {@code ZoneAddresses} has the same plan for larger zones. */
public final class ZoneRanges {
    private static final int ZONE_PREFIX = 16;
    private static final int NODES_PREFIX = 24;

    private ZoneRanges() {}

    public static Ipv4Range ofZone(Ipv4Range pods) {
        return pods.widened(ZONE_PREFIX);
    }

    /** Returns the Service range of the zone that contains this address. */
    public static Ipv4Range ofServices(Ipv4Range address) {
        return Place.servicesOf(ofZone(address));
    }

    /** Returns the zone without its node and Service ranges. */
    public static List<Ipv4Range> ofPods(Ipv4Range node) {
        return ofZone(node).without(List.of(ofNodes(node), ofServices(node)));
    }

    public static Ipv4Range ofNodes(Ipv4Range node) {
        return node.widened(NODES_PREFIX);
    }
}
