// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.launcher.process.Command;

/** A zone's rules in iptables, which ufw and Docker write theirs with. */
final class IptablesRules {
    private static final int MOST_COPIES = 10;

    private IptablesRules() {}

    static void add(int octet) {
        for (List<String> rule : rules(octet)) {
            if (!iptables("-C", rule)) {
                iptables("-I", rule);
            }
        }
    }

    static void addForApi(int octet, int port) {
        removeForApi(octet);
        if (iptables("-C", rules(octet).getFirst())) {
            iptables("-I", forApi(octet, Integer.toString(port)));
        }
    }

    /** Whoever removes a zone's links need not know its ports any more. */
    private static void removeForApi(int octet) {
        apiPorts(Command.attempt(List.of("iptables", "-w", "-S", "INPUT")).output(), octet)
                .forEach(port -> iptables("-D", forApi(octet, port)));
    }

    /** @param listed by {@code iptables -S} */
    static List<String> apiPorts(String listed, int octet) {
        return Pattern.compile(" -i " + NetworkPlan.bridgeOf(octet) + " .*--dport (\\d+) .*--comment \"?statemesh")
                .matcher(listed)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static List<String> forApi(int octet, String port) {
        return rule(
                "INPUT",
                "-i",
                NetworkPlan.bridgeOf(octet),
                "-s",
                NetworkPlan.zoneOf(octet),
                "-p",
                "tcp",
                "--dport",
                port);
    }

    static void remove(int octet) {
        removeForApi(octet);
        for (List<String> rule : rules(octet)) {
            for (int copy = 0; copy < MOST_COPIES && iptables("-D", rule); copy++) {}
        }
    }

    /** Chain and rule. Of what pods send to the machine itself, only what was translated to the router is let in. */
    static List<List<String>> rules(int octet) {
        String bridge = NetworkPlan.bridgeOf(octet);
        return List.of(
                rule("INPUT", "-i", bridge, "-s", NetworkPlan.underlayOf(octet)),
                rule("INPUT", "-i", bridge, "-m", "conntrack", "--ctstate", "DNAT"),
                rule("FORWARD", "-i", bridge, "-o", bridge),
                // to the Internet, and what comes back from there
                rule("FORWARD", "-i", bridge, "!", "-o", bridge),
                rule("FORWARD", "-o", bridge, "-m", "conntrack", "--ctstate", "RELATED,ESTABLISHED"));
    }

    private static List<String> rule(String chain, String... match) {
        return Stream.of(
                        Stream.of(chain),
                        Stream.of(match),
                        Stream.of("-m", "comment", "--comment", "statemesh", "-j", "ACCEPT"))
                .flatMap(words -> words)
                .toList();
    }

    private static boolean iptables(String action, List<String> rule) {
        return Command.attempt(Stream.concat(Stream.of("iptables", "-w", action), rule.stream())
                        .toList())
                .succeeded();
    }
}
