// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import java.util.List;
import net.statemesh.datapath.kernel.Place;
import net.statemesh.machine.Ipv4Range;

/** The addresses of a local zone, which always has a /16. {@code ZoneAddresses} has the same plan for larger zones. */
public final class ZoneRanges {
    /** All addresses of a zone share that many leading bits. */
    private static final int ZONE_PREFIX = 16;
    /** Addresses of a zone's nodes share that many leading bits. */
    private static final int NODES_PREFIX = 24;

    private ZoneRanges() {}

    /** Everything in the zone that has these pods. */
    public static Ipv4Range ofZone(Ipv4Range pods) {
        return pods.widened(ZONE_PREFIX);
    }

    /** The addresses for Services in the zone that this address is in. */
    public static Ipv4Range ofServices(Ipv4Range address) {
        return Place.servicesOf(ofZone(address));
    }

    /** What is left for pods in the zone of this node. */
    public static List<Ipv4Range> ofPods(Ipv4Range node) {
        return ofZone(node).without(List.of(ofNodes(node), ofServices(node)));
    }

    /** The nodes beside this one. */
    public static Ipv4Range ofNodes(Ipv4Range node) {
        return node.widened(NODES_PREFIX);
    }
}
