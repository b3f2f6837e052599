// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import static net.statemesh.node.egress.EgressTunnel.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.RouterMachines;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.machine.EgressTraffic;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.host.EgressRules;
import net.statemesh.node.host.HostNetworks;

/**
 * The filter and the routes of a gateway. It repeats the limits of nodes, because an operator can remove those. Pure.
 *
 * @param zone the data of the zone's ConfigMap
 * @param isRouter whether the machine also forwards packets that have nothing to do with the zone
 * @param isFull whether pods have used up their share of the connection tracking table
 */
record GatewayPlan(
        EgressSettings settings,
        Map<String, String> zone,
        Senders senders,
        HostNetworks host,
        boolean isRouter,
        boolean isFull,
        ProjectLimits projectLimits) {
    private static final int MAX_PODS = 262_144;
    private static final int MAX_CONNECTIONS_PER_POD = 8192;
    private static final int CONNECTIONS_PER_SECOND = 1000;
    private static final int API_PORT = 6443;

    private static final String CHAINS = """
            set sent { type ipv4_addr; flags dynamic, timeout; timeout 10m; size %1$s; }
            set rates { type ipv4_addr; flags dynamic, timeout; timeout 1m; size %1$s; }
            set connections { type ipv4_addr; flags dynamic; size %1$s; }
            set project_rates { type mark; flags dynamic, timeout; timeout 2m; size %1$s; }
            set project_connections { type mark; flags dynamic; size %1$s; }
            <node chains>
            chain destinations {
              ip daddr $zone counter drop
              tcp dport 25 counter drop
              <denied>
              <machines>
              <blocked>
            }
            chain arriving {
              type filter hook prerouting priority raw;
              ip daddr $address udp dport $port notrack
              iifname != $tunnel accept
              <pods>
              counter drop
            }
            chain projects {
              <projects>
            }
            chain opening {
              <full>
              update @rates { ip saddr limit rate over %2$s/second burst %3$s packets } counter drop
              add @connections { ip saddr ct count over %3$s } counter drop
              ct status & confirmed == 0 jump projects
              ct mark set $admitted
            }
            chain marking {
              type filter hook prerouting priority mangle;
              iifname $tunnel ct state new jump opening
              iifname != $tunnel ct direction original accept
              ct mark $admitted meta mark set $admitted accept
              iifname $tunnel counter drop
            }
            chain public {
              <ports>
              counter drop
            }
            # WireGuard has authenticated the outer source. The inner one must be an IPv4 address of that node's pods.
            chain unwrapping {
              <nodes>
            }
            chain to_host {
              type filter hook input priority filter - 20;
              iifname $tunnel goto public
              udp dport $port iifname "smesh*" @th,88,8 1 jump unwrapping
              udp dport $port counter drop
            }
            chain through_host {
              type filter hook forward priority filter - 20;
              iifname $tunnel ct status dnat counter drop
              tcp flags & (syn | rst) == syn meta mark $admitted tcp option maxseg size set rt mtu
              iifname $tunnel update @sent { ip saddr counter }
              <foreign>
            }
            chain from_host {
              type filter hook output priority raw;
              ip daddr $zone udp dport $port notrack
            }
            chain own_replies {
              type route hook output priority mangle;
              ct mark $admitted meta mark set $admitted
            }
            chain leaving {
              type nat hook postrouting priority srcnat - 10;
              <fixed>
              ct mark $admitted masquerade fully-random
            }
            """.formatted(MAX_PODS, CONNECTIONS_PER_SECOND, MAX_CONNECTIONS_PER_POD);

    /** Returns the fixed addresses that are on an interface of this machine. */
    Set<Ipv4Range> held() {
        return senders.fixed().values().stream()
                .filter(host.addresses()::contains)
                .collect(Collectors.toSet());
    }

    PolicyRoutes routes() {
        return new PolicyRoutes(
                Set.of(new PolicyRoutes.Rule(
                        PolicyRoutes.SHARED,
                        "all fwmark 0x" + Integer.toHexString(EgressTraffic.MARK),
                        PolicyRoutes.SHARED)),
                senders.nodes().entrySet().stream()
                        .map(node -> PolicyRoutes.Route.through(PolicyRoutes.SHARED, node.getValue(), node.getKey()))
                        .collect(Collectors.toSet()));
    }

    String chains() {
        List<Ipv4Range> admitted = new ArrayList<>();
        List<String> translations = new ArrayList<>();
        senders.pods().forEach((address, sender) -> {
            Ipv4Range fixed = senders.fixed().get(sender.project());
            if (fixed == null) {
                admitted.add(address);
            } else if (host.addresses().contains(fixed)) {
                admitted.add(address);
                translations.add(address + " : " + fixed);
            }
        });
        Set<Ipv4Range> blocked =
                new EgressRules(settings.allowed(), List.of(), false, CONNECTIONS_PER_SECOND).blocked(host);
        String nodeChains = senders.nodes().entrySet().stream()
                .map(node -> "chain node-%s { @th,224,24 %s accept; }"
                        .formatted(node.getKey(), node.getValue().first() >>> Byte.SIZE))
                .collect(Collectors.joining("\n"));
        return CHAINS.replace("<node chains>", nodeChains)
                .replace(
                        "<nodes>",
                        rule(
                                "ip saddr vmap {}",
                                senders.nodes().keySet().stream().map(node -> node + " : jump node-" + node)))
                .replace("<pods>", rule("ip saddr {} goto destinations", admitted.stream()))
                .replace("<denied>", rule("ip daddr {} counter drop", EgressTunnel.disjoint(settings.denied())))
                .replace("<machines>", rule("ip daddr {} goto public", machines()))
                .replace("<blocked>", rule("ip daddr {} counter drop", EgressTunnel.disjoint(blocked)))
                .replace("<ports>", publicPorts())
                .replace("<projects>", projectLimits.rules(senders))
                .replace("<full>", isFull ? "counter drop" : "")
                .replace(
                        "<foreign>",
                        isRouter
                                ? ""
                                : "meta nfproto ipv4 iifname != \"smesh*\" iifname != \"smregion*\" oifname != $tunnel counter drop")
                .replace(
                        "<fixed>",
                        rule("ct mark $admitted snat ip to ip saddr map {} fully-random", translations.stream()));
    }

    /** The firewalls of the zone's machines trust a gateway's address, so pods reach only their public ports. */
    private Stream<Ipv4Range> machines() {
        return Stream.of(
                        Stream.of(ControlAddresses.KEY, RouterMachines.EDGE_KEY)
                                .flatMap(key -> ControlAddresses.parse(zone.getOrDefault(key, "")).stream())
                                .flatMap(text -> EgressSettings.parseAddress(text).stream()),
                        senders.fixed().values().stream(),
                        host.addresses().stream()
                                .filter(own ->
                                        EgressRules.internalParts(List.of(own)).isEmpty()))
                .flatMap(addresses -> addresses);
    }

    private String publicPorts() {
        return Stream.of(
                        Stream.of("tcp dport " + API_PORT),
                        ports("tcp", "httpsPort", "httpPort", "dnsPort", "tcpPorts", "registry"),
                        ports("udp", "httpsPort", "dnsPort", "udpPorts"))
                .flatMap(matches -> matches)
                .map(match -> match + " accept")
                .collect(Collectors.joining("\n"));
    }

    private Stream<String> ports(String protocol, String... keys) {
        return Stream.of(keys)
                .map(key -> zone.getOrDefault(key, "").replaceFirst(".*:", ""))
                .filter(ports -> ports.matches("\\d{1,5}(-\\d{1,5})?"))
                .map(ports -> protocol + " dport " + ports);
    }
}
