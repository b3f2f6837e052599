// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.List;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Ipv4Range;

/** The parts of a zone's range that other zones use. */
public final class RegionAddresses {
    private static final int POD_PREFIX = 24;
    private static final int FIRST_TRANSIT_PORT = 30_000;
    private static final List<Integer> PRIVATE_FIRST_BYTES = List.of(10, 100, 172, 192);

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

    /** Returns the UDP port that stands for a zone at a relay's tunnel address. Each private /16 has its own. */
    public static int transitPort(Ipv4Range zone) {
        return FIRST_TRANSIT_PORT
                + (PRIVATE_FIRST_BYTES.indexOf(zone.first() >>> 24) << 8)
                + ((zone.first() >>> 16) & 0xff);
    }

    public static boolean isPod(Ipv4Range zone, Ipv4Range address) {
        return address.prefix() == Integer.SIZE && new ZoneAddresses(zone).isPodRange(address.widened(POD_PREFIX));
    }
}
