// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.HexFormat;

/**
 * Where a connection comes from, in the units that one party can easily control.
 *
 * @param host an IPv4 address, or an IPv6 /64
 * @param subnet an IPv4 /24, or an IPv6 /48
 * @param isPublic false for loopback and private addresses, which many honest nodes can share behind a proxy
 */
record Origin(String host, String subnet, boolean isPublic) {
    static Origin of(InetAddress address) {
        byte[] bytes = address.getAddress();
        boolean isV4 = address instanceof Inet4Address;
        boolean isUniqueLocal = !isV4 && (bytes[0] & 0xfe) == 0xfc;
        boolean isPrivate = isUniqueLocal
                || address.isLoopbackAddress()
                || address.isSiteLocalAddress()
                || address.isLinkLocalAddress();
        return new Origin(prefix(bytes, isV4 ? 32 : 64), prefix(bytes, isV4 ? 24 : 48), !isPrivate);
    }

    private static String prefix(byte[] address, int bits) {
        return HexFormat.of().formatHex(address, 0, bits / Byte.SIZE);
    }
}
