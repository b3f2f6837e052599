// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.checks;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.machine.Ipv4Range;

/** Checks a control machine's address and the zone's range against the machine's networks. Pure. */
public final class AddressCheck {
    private static final List<Ipv4Range> UNUSABLE = Stream.of(
                    "0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3")
            .map(Ipv4Range::of)
            .toList();

    /** Shorter prefixes are default routes, such as the two halves that VPN clients install. */
    private static final int MIN_NETWORK_PREFIX = 8;

    private AddressCheck() {}

    /** Throws unless the text is an IPv4 address that other machines could reach outside the zone's range. */
    public static void requireUsable(String address, Ipv4Range zone) {
        Ipv4Range parsed = Ipv4Range.parse(address)
                .filter(range -> range.prefix() == Integer.SIZE
                        && range.toString().equals(address)
                        && UNUSABLE.stream().noneMatch(range::overlaps))
                .orElseThrow(() -> new StateMeshException(
                        ClusterErrors.BAD_OPTION,
                        "--address '" + address + "' is not accepted.",
                        List.of(
                                "accepted: the IPv4 address at which other machines reach this one, such as 203.0.113.10"),
                        List.of("ip -4 -brief address")));
        if (zone.contains(parsed)) {
            throw overlap(zone, "the machine's address " + address);
        }
    }

    /**
     * Throws if the range overlaps a route. The routes are the lines of {@code /proc/net/route} on a little-endian
     * machine.
     */
    public static void requireNoOverlap(Ipv4Range zone, List<String> routes) {
        for (String route : routes) {
            String[] fields = route.strip().split("\\s+", -1);
            if (fields.length > 7 && fields[1].matches("\\p{XDigit}{8}")) {
                Ipv4Range network = new Ipv4Range(
                        Integer.reverseBytes(Integer.parseUnsignedInt(fields[1], 16)),
                        Integer.bitCount(Integer.parseUnsignedInt(fields[7], 16)));
                if (network.prefix() >= MIN_NETWORK_PREFIX && network.overlaps(zone)) {
                    throw overlap(zone, "the route to " + network + " on " + fields[0]);
                }
            }
        }
    }

    private static StateMeshException overlap(Ipv4Range zone, String other) {
        return new StateMeshException(
                ClusterErrors.RANGE_OVERLAPS,
                "the zone's range " + zone + " overlaps " + other + ".",
                List.of(),
                List.of(
                        "for a new zone, choose a range that none of its machines uses, such as --range 172.24.0.0/13",
                        "for an existing zone, change the machine's network"));
    }
}
