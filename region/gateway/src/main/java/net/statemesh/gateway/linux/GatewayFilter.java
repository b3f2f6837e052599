// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.linux;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.gateway.plan.Forwarding;
import net.statemesh.gateway.plan.Offer;
import net.statemesh.gateway.plan.Peer;
import net.statemesh.gateway.plan.ProjectLinks;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.gateway.plan.RelayPorts;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.RegionTraffic;

/**
 * The gateway's nftables table. Pod traffic is filtered without connection tracking, so a revocation also ends open
 * connections. Pure.
 */
final class GatewayFilter {
    static final String TABLE = "ip statemesh-region";
    static final String REMOVAL = "add table " + TABLE + "\ndelete table " + TABLE + "\n";

    private static final String CHAINS = """
            # While another candidate is active and this one is not, the tunnels are closed even without this process.
            set rival { type inet_proto; flags dynamic, timeout; timeout 3s; size 16; }
            set active { type inet_proto; flags dynamic, timeout; timeout 1s; size 16; }
            chain election {
                ip saddr != $routers drop
                udp sport $candidates @th,64,16 0x0101 ip saddr $address update @active { ip protocol }
                udp sport $candidates @th,64,16 0x0101 ip saddr != $address update @rival { ip protocol }
            }
            chain from_host {
                type filter hook output priority -20;
                udp sport $port ip protocol @rival ip protocol != @active counter drop
                # A relayed packet grows with each encapsulation, so this ends a loop.
                oifname $wireguard udp sport $port meta length > $mtu counter drop
                oifname $wireguard icmp type redirect drop
            }
            chain arriving {
                type filter hook prerouting priority raw;
                # The addresses of other zones are authentic only inside the tunnel.
                iifname != $wireguard ip saddr @zones drop
                iifname $wireguard ip saddr != @gateways ip daddr != $own_end notrack
                ip daddr @zones ip daddr != @gateways notrack
            }
            chain to_host {
                type filter hook input priority -20;
                ip daddr $address meta l4proto { tcp, udp } th dport $candidates jump election
                iifname != $wireguard ip daddr != $own_end accept
                ct state established,related accept
                ip saddr @gateways ip daddr $own_end tcp dport $offers accept
                ip saddr . udp sport @transit ip daddr $own_end udp dport $port accept
                counter drop
            }
            chain through_host {
                type filter hook forward priority -20;
                iifname != $wireguard oifname != $wireguard accept
                # Only the transit table gives a forwarded packet this source.
                iifname $wireguard oifname $wireguard ip saddr $own_end accept
                tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu
                oifname $wireguard ip saddr vmap @projects
                iifname $wireguard ip daddr vmap @projects
                # The routers of a partner zone reach the replicas of failover applications, and ours reach theirs.
                ip saddr . ip daddr . tcp dport @served accept
                ip daddr . ip saddr . tcp sport @served ct direction reply accept
                ct status dnat ip daddr . tcp dport @relayed accept
                ct status dnat ip saddr . tcp sport @relayed accept
                counter drop
            }
            chain leaving {
                type filter hook postrouting priority 0;
                # The default route must not carry these packets in clear text.
                oifname != $wireguard ip daddr @zones counter drop
            }
            chain relay {
                ip saddr $routers ip daddr $address dnat ip addr . port to tcp dport map @relays
            }
            chain relay_arriving { type nat hook prerouting priority -100; jump relay; }
            chain relay_own { type nat hook output priority -100; jump relay; }
            chain relay_source {
                type nat hook postrouting priority 100;
                oifname $wireguard ct status dnat snat to $own_end
                ip saddr @gateways snat to $address
            }
            """;

    private GatewayFilter() {}

    /** Returns a script that replaces the table in one transaction. */
    static String script(Tunnel.Settings settings, Forwarding wanted) {
        Map<Integer, RelayPorts.Relay> relays = wanted.relays().assigned();
        return REMOVAL
                + """
                define wireguard = "%s"
                define address = %s
                define own_end = %s
                define routers = %s
                define offers = %s
                define port = %s
                define candidates = %s
                define mtu = %s
                table %s {
                """.formatted(
                                settings.device(),
                                settings.address(),
                                RegionAddresses.tunnel(settings.range()),
                                new ZoneAddresses(settings.range()).control(),
                                Tunnel.OFFER_PORT,
                                settings.port(),
                                RegionTraffic.CANDIDATE_PORT,
                                Tunnel.MTU_BYTES,
                                TABLE)
                + collection(
                        "set zones",
                        "ipv4_addr; flags interval",
                        wanted.peers().stream().flatMap(peer -> RegionAddresses.routed(peer.range()).stream()))
                + collection(
                        "set gateways",
                        "ipv4_addr",
                        wanted.peers().stream().map(peer -> RegionAddresses.tunnel(peer.range())))
                + collection(
                        "set served",
                        "ipv4_addr . ipv4_addr . inet_service",
                        wanted.peers().stream().flatMap(peer -> served(peer, wanted.served())))
                + collection(
                        "set relayed",
                        "ipv4_addr . inet_service",
                        relays.values().stream().map(relay -> element(relay.target())))
                + collection(
                        "map relays",
                        "inet_service : ipv4_addr . inet_service",
                        relays.entrySet().stream()
                                .map(relay -> relay.getKey() + " : "
                                        + element(relay.getValue().target())))
                + collection(
                        "set transit",
                        "ipv4_addr . inet_service",
                        wanted.paths().values().stream()
                                .flatMap(paths -> paths.relayed().keySet().stream())
                                .map(relay -> relay.host() + " . " + relay.port()))
                + projects(wanted.links()) + CHAINS + "}\n";
    }

    /**
     * A packet needs two lookups, however many projects are linked: its local address selects the set of allowed remote
     * addresses.
     */
    private static String projects(List<ProjectLinks.Link> links) {
        StringBuilder script = new StringBuilder();
        Map<Ipv4Range, String> owners = new HashMap<>();
        links.stream()
                .collect(Collectors.groupingBy(link -> "project-" + link.local().project()))
                .forEach((name, own) -> {
                    script.append(collection(
                            "set " + name, "ipv4_addr", own.stream().flatMap(link -> link.remote().pods().stream())));
                    script.append("chain %1$s { ip daddr @%1$s accept; ip saddr @%1$s accept; }\n".formatted(name));
                    own.getFirst().local().pods().forEach(pod -> owners.put(pod, name));
                });
        return script
                + collection(
                        "map projects",
                        "ipv4_addr : verdict",
                        owners.entrySet().stream().map(owner -> owner.getKey() + " : jump " + owner.getValue()));
    }

    private static Stream<String> served(Peer peer, List<Offer.Failover> applications) {
        return applications.stream()
                .filter(each -> each.partner().zone().equals(peer.name()))
                .flatMap(each -> each.targets().stream())
                .map(target -> RegionAddresses.tunnel(peer.range()) + " . " + element(target));
    }

    private static String element(Offer.Target target) {
        return target.address() + " . " + target.port();
    }

    static String collection(String name, String type, Stream<?> elements) {
        String listed = elements.map(Object::toString).distinct().sorted().collect(Collectors.joining(", "));
        return name + " { type " + type + ";" + (listed.isEmpty() ? "" : " elements = { " + listed + " };") + " }\n";
    }
}
