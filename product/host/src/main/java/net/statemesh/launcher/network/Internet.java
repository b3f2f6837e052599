// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.launcher.process.Command;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way of a zone's pods to the Internet, under the address of this machine. Private networks, in which this machine may be at home with
 * others, stay out of reach: customers have no business there. The nodes' own questions to DNS servers pass.
 */
final class Internet {
    private static final Path FORWARDING = Path.of("/proc/sys/net/ipv4/ip_forward");
    private static final String PRIVATE = "0.0.0.0/8, 10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, "
            + "172.16.0.0/12, 192.168.0.0/16, 224.0.0.0/3";
    /** Only the machines of local zones reach each other, at the ports of gateways and of the chain's gossip. Virtual nodes do not. */
    private static final String BETWEEN_ZONES =
            "iifname \"sm*\" oifname \"sm*\" ip saddr & 255.192.255.0 == 10.64.0.0 ip daddr & 255.192.255.0 == 10.64.0.0"
                    + " ip saddr & 0.0.0.255 != 0.0.0.11-0.0.0.30 meta l4proto { tcp, udp } ct original proto-dst { 5050, "
                    + GatewayEndpoint.DEFAULT_PORT + " }";

    private static final Logger LOG = LoggerFactory.getLogger(Internet.class);

    private Internet() {}

    /** A machine that does not let us leaves the pods among themselves, as a zone without a network would be. */
    static void open(int octet) throws IOException {
        close(octet);
        Command.Result made = Command.attempt(List.of("nft", rules(octet)));
        if (!made.succeeded()) {
            LOG.info("pods do not reach the Internet: {}", made.output().strip());
            return;
        }
        if (!Files.readString(FORWARDING).strip().equals("1")) {
            Command.attempt(List.of("sh", "-c", "echo 1 > " + FORWARDING));
        }
    }

    static void close(int octet) {
        Command.attempt(List.of("nft", "delete table ip " + table(octet)));
    }

    private static String rules(int octet) {
        String bridge = NetworkPlan.bridgeOf(octet);
        String leaves = "iifname " + bridge + " oifname != " + bridge;
        return "table ip " + table(octet) + " { "
                + "chain out { type filter hook forward priority -10; "
                + leaves + " ip saddr " + NetworkPlan.underlayOf(octet)
                + " meta l4proto { tcp, udp } th dport 53 accept; "
                + BETWEEN_ZONES + " accept; " + leaves + " ip daddr { " + PRIVATE + " } drop; }; "
                + "chain address { type nat hook postrouting priority 100; "
                + BETWEEN_ZONES + " accept; " + "ip saddr " + NetworkPlan.zoneOf(octet) + " oifname != " + bridge
                + " masquerade; }; }";
    }

    private static String table(int octet) {
        return "statemesh-" + NetworkPlan.bridgeOf(octet);
    }
}
