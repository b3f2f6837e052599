// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.linux;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.gateway.plan.Forwarding;
import net.statemesh.gateway.plan.Peer;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.machine.Ipv4Range;

/**
 * The nftables table that relays WireGuard packets from one peer's tunnel into another's. It is separate from {@link
 * GatewayFilter}, because a peer could otherwise refill its rate limit by changing its offer. Pure.
 */
final class TransitFilter {
    static final String TABLE = "ip statemesh-transit";
    static final String REMOVAL = "add table " + TABLE + "\ndelete table " + TABLE + "\n";
    private static final long BYTES_PER_MEGABIT = 125_000;

    private TransitFilter() {}

    static String script(Tunnel.Settings settings, Forwarding wanted) {
        Ipv4Range own = RegionAddresses.tunnel(settings.range());
        List<String> targets = new ArrayList<>();
        StringBuilder destinations = new StringBuilder();
        StringBuilder sources = new StringBuilder();
        for (Peer peer : wanted.peers()) {
            Integer megabits = wanted.transitMegabits().get(peer.name());
            if (megabits != null) {
                Ipv4Range end = RegionAddresses.tunnel(peer.range());
                int port = RegionAddresses.transitPort(peer.range());
                targets.add(end + " . " + peer.gateway().port());
                destinations.append("udp dport %s notrack ip daddr set %s udp dport set %s accept\n"
                        .formatted(port, end, peer.gateway().port()));
                sources.append(
                        "ip saddr %s limit rate %s bytes/second counter ip saddr set %s udp sport set %s accept\n"
                                .formatted(end, megabits * BYTES_PER_MEGABIT, own, port));
            }
        }
        return REMOVAL
                + """
                table %1$s {
                %2$s
                chain destinations {
                %3$s}
                chain sources {
                %4$s}
                chain arriving {
                    type filter hook prerouting priority -310;
                    iifname "%5$s" ip daddr %6$s jump destinations
                }
                chain through_host {
                    type filter hook forward priority -30;
                    iifname "%5$s" ip daddr . udp dport @targets jump sources
                }
                }
                """.formatted(
                                TABLE,
                                GatewayFilter.collection("set targets", "ipv4_addr . inet_service", targets.stream()),
                                destinations,
                                sources,
                                settings.device(),
                                own);
    }
}
