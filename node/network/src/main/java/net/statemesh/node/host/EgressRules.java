// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;

/**
 * The operator's limits on traffic from pods to addresses outside the zone. Pure.
 *
 * @param allowed exceptions from the private and directly connected networks
 * @param denied further blocked ranges, which take precedence over {@code allowed}
 * @param allowsSmtp whether pods may connect to TCP port 25
 * @param connectionsPerSecond new connections of each pod
 */
public record EgressRules(
        List<Ipv4Range> allowed, List<Ipv4Range> denied, boolean allowsSmtp, int connectionsPerSecond) {
    /** The ranges of RFC 6890 that sites use internally, multicast, and the public address of Azure's host agent. */
    private static final List<Ipv4Range> INTERNAL = Stream.of(
                    "0.0.0.0/8",
                    "10.0.0.0/8",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "168.63.129.16",
                    "169.254.0.0/16",
                    "172.16.0.0/12",
                    "192.0.0.0/24",
                    "192.168.0.0/16",
                    "198.18.0.0/15",
                    "224.0.0.0/3")
            .map(Ipv4Range::of)
            .toList();

    public EgressRules {
        allowed = List.copyOf(allowed);
        denied = List.copyOf(denied);
    }

    /** Returns the parts of these ranges that are not on the Internet. */
    public static List<Ipv4Range> internalParts(List<Ipv4Range> ranges) {
        return ranges.stream()
                .flatMap(range -> INTERNAL.stream()
                        .filter(range::overlaps)
                        .map(internal -> internal.contains(range) ? range : internal))
                .toList();
    }

    /** The ranges that pods must not reach. No exception opens an address of the machine itself. */
    public Set<Ipv4Range> blocked(HostNetworks host) {
        Set<Ipv4Range> blocked = new HashSet<>(denied);
        blocked.addAll(host.addresses());
        Stream<Ipv4Range> publicOnLink =
                host.onLink().stream().filter(range -> INTERNAL.stream().noneMatch(each -> each.contains(range)));
        Stream.concat(INTERNAL.stream(), publicOnLink).forEach(range -> blocked.addAll(range.without(allowed)));
        return blocked;
    }
}
