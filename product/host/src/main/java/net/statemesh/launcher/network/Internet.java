// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.api.InternalRanges;
import net.statemesh.api.LocalNames;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.Ipv4Range;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nftables table between a local zone and everything else. Pods reach the Internet under the address of this machine, and their own
 * router at {@link LocalNames#ROUTER_ADDRESS}. They reach neither private networks nor the other services of this machine. The nodes'
 * own DNS queries pass.
 */
final class Internet {
    private static final Path FORWARDING = Path.of("/proc/sys/net/ipv4/ip_forward");
    private static final String INTERNAL =
            InternalRanges.IPV4.stream().map(Ipv4Range::toString).collect(Collectors.joining(", ", "{ ", " }"));
    /** Only the machines of local zones reach each other, at the ports of gateways and of the chain's gossip. Virtual nodes do not. */
    private static final String BETWEEN_ZONES =
            "iifname \"sm*\" oifname \"sm*\" ip saddr & 255.192.255.0 == 10.64.0.0 ip daddr & 255.192.255.0 == 10.64.0.0"
                    + " ip saddr & 0.0.0.255 != 0.0.0.11-0.0.0.30 meta l4proto { tcp, udp } ct original proto-dst { 5050, "
                    + GatewayEndpoint.DEFAULT_PORT + " }";

    /** Linux accepts packets for any of its addresses on any interface, so a neighbour could route to the zone through this machine. */
    private static final String CLOSED_INPUT = "ip daddr $zone iifname != \"lo\" iifname != \"sm*\" drop";

    private static final String CLOSED_FORWARD = "oifname $bridge iifname != \"sm*\" ct state new drop";

    private static final Logger LOG = LoggerFactory.getLogger(Internet.class);

    private Internet() {}

    /** A machine that does not let us leaves the pods among themselves, as a zone without a network would be. */
    static void open(NetworkPlan plan, OpenPorts ports) throws IOException {
        Command.Result made = Command.attempt(List.of("nft", rules(plan, ports)));
        if (!made.succeeded()) {
            LOG.warn(
                    "pods do not reach the Internet, and the host is not protected from them: {}",
                    made.output().strip());
            return;
        }
        if (!Files.readString(FORWARDING).strip().equals("1")) {
            Command.attempt(List.of("sh", "-c", "echo 1 > " + FORWARDING));
        }
    }

    static void close(int octet) {
        Command.attempt(List.of("nft", "delete table ip " + table(octet)));
    }

    /** Replaces the table in one transaction. */
    static String rules(NetworkPlan plan, OpenPorts ports) {
        int octet = plan.octet();
        return """
                table ip $table
                delete table ip $table
                table ip $table {
                    chain to_router {
                        type nat hook prerouting priority -100;
                        iifname $bridge ip daddr $alias $tcp dnat to $router
                        iifname $bridge ip daddr $alias $udp dnat to $router
                    }
                    chain to_host {
                        type filter hook input priority -10;
                        ct state established,related accept
                        $closedInput
                        iifname != $bridge accept
                        $tcp accept
                        $udp accept
                        ip saddr $underlay $machinesReach accept
                        ip saddr $underlay meta l4proto { tcp, udp } th dport 53 accept
                        ip daddr $host tcp dport $api accept
                        ip daddr $host udp dport 32768-60999 accept comment "late replies to the UDP sessions of the router"
                        ip protocol icmp accept
                        drop
                    }
                    chain out {
                        type filter hook forward priority -10;
                        $closedForward
                        $leaves ip saddr $underlay meta l4proto { tcp, udp } th dport 53 accept
                        $betweenZones accept
                        $leaves ip daddr $internal drop
                        $leaves ip daddr $alias drop
                    }
                    chain address {
                        type nat hook postrouting priority 100;
                        $betweenZones accept
                        oifname $bridge ct original ip daddr $alias snat to $alias
                        ip saddr $zone oifname != $bridge masquerade
                    }
                }
                """.replace("$closedInput", ports.isLocal() ? CLOSED_INPUT : "")
                .replace("$closedForward", ports.isLocal() ? CLOSED_FORWARD : "")
                // Where the router is on a control machine, nodes masquerade their pods, and keep them from internal
                // ranges.
                .replace("$machinesReach", ports.router().equals(plan.rootAddress()) ? "" : "ip daddr $internal")
                .replace("$leaves", "iifname $bridge oifname != $bridge")
                .replace("$betweenZones", BETWEEN_ZONES)
                .replace("$internal", INTERNAL)
                .replace("$table", table(octet))
                .replace("$bridge", plan.bridge())
                .replace("$zone", NetworkPlan.zoneOf(octet))
                .replace("$underlay", NetworkPlan.underlayOf(octet))
                .replace("$host", plan.rootAddress())
                .replace("$alias", LocalNames.ROUTER_ADDRESS)
                .replace("$router", ports.router())
                .replace("$tcp", "tcp dport " + set(ports.tcp()))
                .replace("$udp", "udp dport " + set(ports.udp()))
                .replace("$api", Integer.toString(ports.api()));
    }

    private static String set(List<String> ports) {
        return "{ " + String.join(", ", ports) + " }";
    }

    private static String table(int octet) {
        return "statemesh-" + NetworkPlan.bridgeOf(octet);
    }
}
