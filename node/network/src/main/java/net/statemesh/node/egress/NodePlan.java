// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.host.NodeAddresses;

/**
 * What a node sends through gateways. The routes and the filter each keep it off the uplink without the other. Pure.
 *
 * @param local the private ranges that the operator has opened, which pods still reach directly
 * @param fixed the fixed address by pod address; it is also the number of the pod's routing table
 */
record NodePlan(NodeAddresses node, List<Ipv4Range> local, boolean allPods, Map<Ipv4Range, Ipv4Range> fixed) {
    private static final int FIXED_PRIORITY = PolicyRoutes.SHARED - 1;

    static Map<Ipv4Range, Ipv4Range> fixedIn(PolicyRoutes installed) {
        return installed.rules().stream()
                .filter(rule -> rule.priority() == FIXED_PRIORITY)
                .collect(Collectors.toMap(
                        rule -> Ipv4Range.of(rule.source()),
                        rule -> new Ipv4Range(rule.table(), Integer.SIZE),
                        (first, _) -> first));
    }

    boolean isEmpty() {
        return !allPods && fixed.isEmpty();
    }

    PolicyRoutes routes(PolicyRoutes present, GatewayChoice gateways, long nowMillis) {
        Set<PolicyRoutes.Rule> rules = new HashSet<>();
        fixed.forEach(
                (pod, address) -> rules.add(new PolicyRoutes.Rule(FIXED_PRIORITY, pod.toString(), address.first())));
        if (allPods) {
            rules.add(new PolicyRoutes.Rule(PolicyRoutes.SHARED, node.pods().toString(), PolicyRoutes.SHARED));
        }
        Set<PolicyRoutes.Route> routes = new HashSet<>();
        rules.stream().mapToInt(PolicyRoutes.Rule::table).distinct().forEach(table -> {
            direct().forEach(range -> routes.add(new PolicyRoutes.Route(table, "throw", range, Optional.empty())));
            routes.add(new PolicyRoutes.Route(table, "unreachable", PolicyRoutes.DEFAULT, Optional.empty()));
            Optional<Ipv4Range> address =
                    table == PolicyRoutes.SHARED ? Optional.empty() : Optional.of(new Ipv4Range(table, Integer.SIZE));
            gateways.choose(address, present.peerOf(table), nowMillis)
                    .ifPresent(gateway -> routes.add(PolicyRoutes.Route.through(table, PolicyRoutes.DEFAULT, gateway)));
        });
        return new PolicyRoutes(rules, routes);
    }

    String chains() {
        String outbound = EgressTunnel.rule("ip saddr {} ", allPods ? Stream.of(node.pods()) : fixed.keySet().stream())
                + EgressTunnel.rule("ip daddr != {}", direct());
        return """
                chain arriving {
                  type filter hook prerouting priority raw;
                  ip daddr $address udp dport $port notrack
                  %1$s notrack
                }
                chain to_host {
                  type filter hook input priority filter - 20;
                  iifname $tunnel counter drop
                  udp dport $port iifname "smesh*" ip saddr $control accept
                  udp dport $port counter drop
                }
                chain through_host {
                  type filter hook forward priority filter - 20;
                  oifname != "smesh*" %1$s counter drop
                }
                chain from_host {
                  type filter hook output priority raw;
                  ip daddr $control udp dport $port notrack
                }
                # An ICMP error about a packet from the tunnel would show the node's address to its sender.
                chain errors {
                  type filter hook output priority filter;
                  ct state related accept
                  ip daddr != $zone icmp type { 3, 5, 11, 12 } @th,192,24 %2$s counter drop
                }
                """.formatted(outbound, node.pods().first() >>> Byte.SIZE);
    }

    private Stream<Ipv4Range> direct() {
        return EgressTunnel.disjoint(
                Stream.concat(local.stream(), Stream.of(node.zone().range())).toList());
    }
}
