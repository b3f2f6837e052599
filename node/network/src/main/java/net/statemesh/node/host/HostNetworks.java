// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.machine.Ipv4Range;

/**
 * The IPv4 networks of this machine.
 *
 * @param addresses its own addresses
 * @param onLink its subnets, gateways, and other destinations that it reaches without a gateway
 */
public record HostNetworks(Set<Ipv4Range> addresses, Set<Ipv4Range> onLink) {
    private static final Path ROUTES = Path.of("/proc/net/route");
    private static final int DESTINATION = 1;
    private static final int GATEWAY = 2;
    private static final int MASK = 7;

    /** A wider route without a gateway leads to the Internet, through PPP or a VPN. */
    private static final int WIDEST_LAN_PREFIX = 8;

    /** Reads the interfaces and the main routing table. */
    public static HostNetworks read() throws IOException {
        Set<Ipv4Range> addresses = new HashSet<>();
        Set<Ipv4Range> onLink = onLink(Files.readAllLines(ROUTES));
        for (NetworkInterface link : NetworkInterface.networkInterfaces().toList()) {
            for (InterfaceAddress each : link.getInterfaceAddresses()) {
                if (each.getAddress() instanceof Inet4Address own) {
                    Ipv4Range address = Ipv4Range.of(own.getHostAddress());
                    addresses.add(address);
                    onLink.add(address.widened(Math.max(WIDEST_LAN_PREFIX, each.getNetworkPrefixLength())));
                }
            }
        }
        return new HostNetworks(addresses, onLink);
    }

    /** Parses {@code /proc/net/route}, whose first line is a heading. */
    static Set<Ipv4Range> onLink(List<String> table) {
        Set<Ipv4Range> found = new HashSet<>();
        table.stream().skip(1).map(line -> line.split("\\s+", -1)).forEach(route -> {
            int gateway = address(route[GATEWAY]);
            int prefix = Integer.bitCount(address(route[MASK]));
            if (gateway != 0) {
                found.add(new Ipv4Range(gateway, Integer.SIZE));
            } else if (prefix >= WIDEST_LAN_PREFIX) {
                found.add(new Ipv4Range(address(route[DESTINATION]), prefix));
            }
        });
        return found;
    }

    private static int address(String hex) {
        int printed = Integer.parseUnsignedInt(hex, 16);
        return ByteOrder.LITTLE_ENDIAN.equals(ByteOrder.nativeOrder()) ? Integer.reverseBytes(printed) : printed;
    }
}
