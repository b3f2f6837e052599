// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.SystemProgram;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.process.SystemCommand;

/**
 * Lets the zone's traffic through an iptables firewall, such as those of ufw and Docker. A packet must pass every
 * table, so {@link HostFirewall} cannot do this from its own, and its drops still apply.
 */
public final class IptablesExceptions {
    private static final String ACCEPT = " -m comment --comment statemesh-network -j ACCEPT";
    private static final int MAX_LISTING_BYTES = 16 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private IptablesExceptions() {}

    /** Inserts the rules that are missing. It changes nothing on a machine that does not filter with iptables. */
    public static void ensure(Ipv4Range pods) {
        List<String> present = list();
        if (present.stream().anyMatch(line -> line.contains(" DROP") || line.contains(" REJECT"))) {
            rules(pods).filter(rule -> !present.contains("-A " + rule)).forEach(rule -> run("-I " + rule));
        }
    }

    public static void remove(Ipv4Range pods) {
        List<String> present = list();
        rules(pods).filter(rule -> present.contains("-A " + rule)).forEach(rule -> run("-D " + rule));
    }

    /** Written as {@code iptables -S} prints them. */
    private static Stream<String> rules(Ipv4Range pods) {
        return Stream.of(
                        "INPUT -i smesh+",
                        "INPUT -s " + pods + " -i veth+",
                        "FORWARD -s " + pods + " -i veth+",
                        "FORWARD -d " + pods + " -o veth+")
                .map(match -> match + ACCEPT);
    }

    private static void run(String arguments) {
        SystemCommand.run(NodeErrors.NETWORK, List.of(("iptables -w " + arguments).split(" ", -1)));
    }

    private static List<String> list() {
        try {
            SystemProgram.Result listed = SystemProgram.of(List.of("iptables", "-w", "-S"))
                    .limit(TIMEOUT)
                    .keep(MAX_LISTING_BYTES)
                    .run();
            return listed.succeeded() ? listed.output().lines().toList() : List.of();
        } catch (IOException e) {
            return List.of(); // iptables is not installed
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
