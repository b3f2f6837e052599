// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.InternalRanges;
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
    public EgressRules {
        allowed = List.copyOf(allowed);
        denied = List.copyOf(denied);
    }

    /** Returns the parts of these ranges that are not on the Internet. */
    public static List<Ipv4Range> internalParts(List<Ipv4Range> ranges) {
        return ranges.stream()
                .flatMap(range -> InternalRanges.IPV4.stream()
                        .filter(range::overlaps)
                        .map(internal -> internal.contains(range) ? range : internal))
                .toList();
    }

    /** The ranges that pods must not reach. No exception opens an address of the machine itself. */
    public Set<Ipv4Range> blocked(HostNetworks host) {
        Set<Ipv4Range> blocked = new HashSet<>(denied);
        blocked.addAll(host.addresses());
        Stream<Ipv4Range> publicOnLink = host.onLink().stream()
                .filter(range -> InternalRanges.IPV4.stream().noneMatch(each -> each.contains(range)));
        Stream.concat(InternalRanges.IPV4.stream(), publicOnLink)
                .forEach(range -> blocked.addAll(range.without(allowed)));
        return blocked;
    }
}
