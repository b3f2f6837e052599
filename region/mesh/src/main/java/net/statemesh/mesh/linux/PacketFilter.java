// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.linux;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.EgressTraffic;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.MtuSearch;
import net.statemesh.mesh.path.Topology;
import net.statemesh.mesh.state.MeshConfig;

/** The mesh's nftables table. The comments in the ruleset give the reason for each rule. */
public final class PacketFilter {
    private static final String TABLE = "inet statemesh_mesh";
    private static final int UDP_AND_WIREGUARD_BYTES = 40;

    private static final String RULES = """
            table inet statemesh_mesh {
              set destinations { type ipv4_addr; flags dynamic, timeout; timeout 10s; size 16384; }
              # This chain runs before fragments are reassembled.
              chain arriving {
                type filter hook prerouting priority -450;
                # An MTU probe must not succeed in fragments.
                ip frag-off & 0x3fff == 0x2000 udp dport $ports udp length > $base_length drop
                frag frag-off 0 frag more-fragments 1 udp dport $ports udp length > $base_length drop
                # A tunnel inside the tunnel would be a routing loop.
                udp dport $ports ip saddr $zone ip daddr $address drop
                # Other machines' addresses are authentic only inside the tunnel.
                iifname != $mesh ip saddr $zone ip saddr != $own drop
                # Relayed flows must not fill the connection table, and a relay may see only one direction.
                iifname $relay ip daddr != $own notrack
              }
              chain forwarded {
                type filter hook forward priority -10;
                <relaying>
                # The region service filters the traffic to other zones.
                    iifname $mesh oifname $region accept
                    # The egress gateway marks the packets that it has checked.
                iifname $egress meta mark $admitted accept
                oifname $egress meta mark $admitted accept
                # Members accept any source address from the gateway.
                    oifname $mesh iifname != $region ip saddr != $zone drop
                    # Members must not use this machine as a gateway to its network.
                iifname $mesh ip daddr != $own drop
                oifname $mesh tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu
                iifname $mesh tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu
              }
              chain leaving {
                type filter hook postrouting priority 0;
                # No foreign route may carry the zone's packets in clear text.
                oifname != $mesh ip daddr $zone ip daddr != $own drop
                udp dport $probe_port accept
                <demand>
              }
            }
            """;

    private PacketFilter() {}

    /** Replaces the rules in one transaction. */
    public static void install(Topology topology) throws IOException {
        Tool.run("nft -f -", ruleset(topology));
    }

    /** Returns the script that {@link #install} runs. */
    public static String ruleset(Topology topology) {
        MeshConfig config = topology.config();
        StringBuilder script = new StringBuilder("define admitted = " + EgressTraffic.MARK + "\n");
        Map.of(
                        "mesh",
                        "\"" + Link.PREFIX + "*\"",
                        "relay",
                        "\"" + Link.device(Link.RELAY_SLOT) + "\"",
                        "region",
                        "\"" + RegionTraffic.INTERFACE_PREFIX + "*\"",
                        "egress",
                        "\"" + EgressTraffic.INTERFACE + "\"",
                        "address",
                        config.address(),
                        "zone",
                        set(config.ranges().stream()),
                        "own",
                        set(Stream.concat(Stream.of(config.address()), topology.ownPods().stream())),
                        "ports",
                        config.port() + "-" + (config.port() + Link.SLOTS - 1),
                        "probe_port",
                        Link.PROBE_PORT,
                        "base_length",
                        MtuSearch.BASE + UDP_AND_WIREGUARD_BYTES)
                .forEach((name, value) -> script.append("define " + name + " = " + value + "\n"));
        String rules = RULES.replace("<relaying>", topology.isRelay() ? "iifname $relay oifname $relay accept" : "")
                .replace(
                        "<demand>",
                        topology.probesOnDemand()
                                ? "oifname $mesh ip daddr $zone update @destinations { ip daddr }"
                                : "");
        return script + "add table " + TABLE + "\nflush table " + TABLE + "\n" + rules;
    }

    /** Returns the addresses to which this machine has recently sent packets, if it probes on demand. */
    public static NavigableSet<Integer> recentDestinations() throws IOException {
        return Tool.json("nft --json list set " + TABLE + " destinations").findValuesAsText("val").stream()
                .map(address -> Ipv4Range.of(address).first())
                .collect(Collectors.toCollection(() -> new TreeSet<>(Integer::compareUnsigned)));
    }

    public static void remove() throws IOException {
        Tool.run("nft -f -", "add table " + TABLE + "\ndelete table " + TABLE + "\n");
    }

    private static String set(Stream<Ipv4Range> ranges) {
        return ranges.map(Ipv4Range::toString).collect(Collectors.joining(", ", "{ ", " }"));
    }
}
