// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.RegionTraffic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nftables table of a node. It masquerades pods, keeps the mesh apart from the operator's networks, and closes the
 * machine's own ports to other operators, except for ICMP, health, mesh probes and volume replication. It leaves
 * traffic that has nothing to do with the zone alone. The limits on what pods may reach are in the eBPF programs, where
 * {@code nft flush ruleset} cannot remove them.
 */
public final class HostFirewall {
    public static final NftTable NFT_TABLE = new NftTable("ip", "statemesh-network", "arriving");

    /** Bounds one pod's share of the machine's connection tracking table. */
    private static final int MAX_CONNECTIONS_PER_POD = 8192;

    private static final int MAX_HOST_CONNECTIONS_PER_POD = 1024;

    private static final String CHAINS = """
            set connections { type ipv4_addr; flags dynamic; size 256; }
            set host_connections { type ipv4_addr; flags dynamic; size 256; }
            chain arriving {
                type filter hook prerouting priority raw;
                iifname $mesh ip daddr != { $node, $pods } counter drop
                ip saddr $pods iifname "veth*" ip daddr $zone ip daddr != { $node, $gateway } notrack
                ip saddr $pods iifname "veth*" meta mark $region notrack
                ip saddr $pods iifname "veth*" ip daddr $zone meta l4proto { tcp, udp } th dport 53 notrack
                ip saddr $pods iifname "veth*" accept
                iifname $mesh ip daddr $pods notrack
                iifname $mesh accept
                iifname "lo" accept
                ip saddr $zone counter drop
                ip daddr $zone counter drop
            }
            chain to_host {
                type filter hook input priority filter - 10;
                ip saddr $pods iifname "veth*" ip daddr != { $node, $gateway } counter drop
                ip saddr $pods iifname "veth*" ct state new add @host_connections { ip saddr ct count over %d } counter drop
                iifname != $mesh accept
                ct state established,related accept
                ip saddr $control accept
                ip saddr $machines ip protocol icmp accept
                ip saddr $machines udp dport { 10250, 21830-21836 } accept comment "health protocol and mesh probes"
                ip saddr $machines tcp dport { 10270, 10271 } accept comment "volume replication"
                counter drop
            }
            chain from_host {
                type filter hook output priority raw;
                ip daddr $pods meta l4proto { tcp, udp } th sport 53 notrack
            }
            chain through_host {
                type filter hook forward priority filter - 10;
                iifname $mesh ip daddr != $pods counter drop comment "ports that other software redirects"
                ip saddr != $pods accept
                ct status dnat counter drop
                oifname $mesh accept
                ip daddr $pods accept
                ip daddr $zone counter drop comment "never in plaintext by the default route"
                meta mark $region counter drop
                ct state invalid counter drop comment "would leave without masquerading"
                ct state new tcp flags & syn == 0 limit rate over 100/second counter drop comment "would flood the connection log"
                ct state new add @connections { ip saddr ct count over %d } counter drop
                tcp flags syn tcp option maxseg size set rt mtu
            }
            chain leaving {
                type nat hook postrouting priority srcnat;
                ip saddr $pods ip daddr != $zone masquerade fully-random
            }
            """.formatted(MAX_HOST_CONNECTIONS_PER_POD, MAX_CONNECTIONS_PER_POD);

    private static final Logger LOG = LoggerFactory.getLogger(HostFirewall.class);

    private final String rules;

    public HostFirewall(NodeAddresses node) {
        ZoneAddresses zone = node.zone();
        rules = """
                define mesh = "smesh*"
                define zone = %s
                define machines = %s
                define control = %s
                define node = %s
                define gateway = %s
                define pods = %s
                define region = %d
                table %s {
                %s}
                """.formatted(
                        zone.range(),
                        zone.machines(),
                        zone.control(),
                        node.address(),
                        node.gateway(),
                        node.pods(),
                        RegionTraffic.MARK,
                        NFT_TABLE,
                        CHAINS);
    }

    /** Replaces the table in one transaction. */
    public void install() {
        NFT_TABLE.replace(rules);
    }

    /** Installs the table again if it is gone. */
    public void repair() {
        if (!NFT_TABLE.isIntact()) {
            LOG.warn("the nftables table {} is missing and will be installed again", NFT_TABLE);
            install();
        }
    }

    /** Removes the table if it exists. */
    public static void remove() {
        NFT_TABLE.remove();
    }
}
