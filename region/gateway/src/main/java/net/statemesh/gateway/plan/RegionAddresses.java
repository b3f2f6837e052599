// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.List;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Ipv4Range;

/** The parts of a zone's range that other zones use. */
public final class RegionAddresses {
    private static final int POD_PREFIX = 24;

    private RegionAddresses() {}

    /**
     * Returns the gateway's address inside the tunnel. It is the last one of the Service range, which no Service gets.
     */
    public static Ipv4Range tunnel(Ipv4Range zone) {
        return new Ipv4Range(zone.first() | ~zone.mask(), Integer.SIZE);
    }

    /** Returns the ranges that are routed through the tunnel. The zone's machines are not among them. */
    public static List<Ipv4Range> routed(Ipv4Range zone) {
        return zone.without(List.of(new ZoneAddresses(zone).machines()));
    }

    public static boolean isPod(Ipv4Range zone, Ipv4Range address) {
        return address.prefix() == Integer.SIZE && new ZoneAddresses(zone).isPodRange(address.widened(POD_PREFIX));
    }
}
