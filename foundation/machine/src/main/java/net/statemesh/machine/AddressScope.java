// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Classifies an address that another party has named, before a client connects to it. */
public enum AddressScope {
    PUBLIC,
    /** This machine, or a private network. */
    PRIVATE,
    /** The metadata services of clouds, and all link-local and multicast addresses. */
    FORBIDDEN;

    /** IPv4-mapped (RFC 4291) and NAT64 (RFC 6052) addresses end in an IPv4 address. */
    private static final String EMBEDS_IPV4 = "(0{20}ffff|0064ff9b0{16}).{8}";

    private static final Ipv4Range CARRIER_NAT = Ipv4Range.of("100.64.0.0/10");

    /** The metadata services that are not link-local: Alibaba, Azure, Oracle, two of AWS, and Google. */
    private static final List<InetAddress> METADATA = Stream.of(
                    "100.100.100.200", "168.63.129.16", "192.0.0.192", "fd00:ec2::254", "fd00:ec2::23", "fd20:ce::254")
            .map(InetAddress::ofLiteral)
            .toList();

    public static AddressScope of(InetAddress address) {
        byte[] bytes = address.getAddress();
        if (HexFormat.of().formatHex(bytes).matches(EMBEDS_IPV4)) {
            return of(InetAddress.ofLiteral("::ffff:" + HexFormat.of().formatHex(bytes, 12, 14) + ":"
                    + HexFormat.of().formatHex(bytes, 14, 16)));
        }
        if (address.isLinkLocalAddress() || address.isMulticastAddress() || METADATA.contains(address)) {
            return FORBIDDEN;
        }
        boolean isPrivate = address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isSiteLocalAddress()
                || (address instanceof Inet6Address
                        ? (bytes[0] & 0xfe) == 0xfc
                        : CARRIER_NAT.contains(Ipv4Range.of(address.getHostAddress())));
        return isPrivate ? PRIVATE : PUBLIC;
    }

    public boolean isAllowed(boolean allowsPrivate) {
        return this == PUBLIC || (this == PRIVATE && allowsPrivate);
    }
}
