// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.EgressTraffic;
import net.statemesh.machine.Ipv4Range;

/** The routing rules and tables that lead into the tunnel. Table numbers are unsigned. */
record PolicyRoutes(Set<Rule> rules, Set<Route> routes) {
    static final PolicyRoutes NONE = new PolicyRoutes(Set.of(), Set.of());
    static final Ipv4Range DEFAULT = new Ipv4Range(0, 0);

    /** The table for traffic without a fixed address, and the priority of its rule. The rules of the mesh come first. */
    static final int SHARED = 2_200;

    private static final String PROTOCOL = " proto 219";
    private static final Pattern RULE = Pattern.compile("(?m)^(\\d+):\\s+from (.+) lookup (-?\\d+)" + PROTOCOL);
    private static final Pattern ROUTE =
            Pattern.compile("(?m)^(?:(throw|unreachable) )?(\\S+) (?:.* dst (\\S+) )?.*table (-?\\d+)");

    /** The source is written as {@code ip rule} prints it. */
    record Rule(int priority, String source, int table) {
        String text() {
            return "priority " + priority + " from " + source + " lookup " + Integer.toUnsignedString(table) + PROTOCOL;
        }
    }

    /** Only a unicast route has a peer, which is the other end of the tunnel. */
    record Route(int table, String type, Ipv4Range destination, Optional<Ipv4Range> peer) {
        static Route through(int table, Ipv4Range destination, Ipv4Range peer) {
            return new Route(table, "unicast", destination, Optional.of(peer));
        }

        String key() {
            return type + " " + destination + " table " + Integer.toUnsignedString(table) + PROTOCOL + " metric "
                    + (peer.isPresent() ? 1 : 2);
        }

        String text() {
            return key()
                    + peer.map(end -> " encap ip id 1 dst " + end + " ttl 64 dev " + EgressTraffic.INTERFACE)
                            .orElse("");
        }
    }

    /** Reads text, because the JSON of a tunnel's route has duplicate keys. */
    static PolicyRoutes read() {
        String listed = EgressTunnel.run("ip -4 -batch -", "rule show\nroute show table all" + PROTOCOL + "\n");
        return new PolicyRoutes(
                RULE.matcher(listed)
                        .results()
                        .map(rule -> new Rule(
                                Integer.parseInt(rule.group(1)), rule.group(2), (int) Long.parseLong(rule.group(3))))
                        .collect(Collectors.toSet()),
                ROUTE.matcher(listed)
                        .results()
                        .map(route -> new Route(
                                (int) Long.parseLong(route.group(4)),
                                Objects.requireNonNullElse(route.group(1), "unicast"),
                                Ipv4Range.parse(route.group(2)).orElse(DEFAULT),
                                Optional.ofNullable(route.group(3)).map(Ipv4Range::of)))
                        .collect(Collectors.toSet()));
    }

    Optional<Ipv4Range> peerOf(int table) {
        return routes.stream()
                .filter(route -> route.table == table)
                .flatMap(route -> route.peer.stream())
                .findAny();
    }

    /** Adds before it deletes, so that no packet reaches the main table in between. */
    void replace(PolicyRoutes present) {
        Set<String> keys = routes.stream().map(Route::key).collect(Collectors.toSet());
        String commands = Stream.of(
                        routes.stream()
                                .filter(route -> !present.routes.contains(route))
                                .map(route -> "route replace " + route.text()),
                        rules.stream()
                                .filter(rule -> !present.rules.contains(rule))
                                .map(rule -> "rule add " + rule.text()),
                        present.rules.stream()
                                .filter(rule -> !rules.contains(rule))
                                .map(rule -> "rule delete " + rule.text()),
                        present.routes.stream()
                                .filter(route -> !keys.contains(route.key()))
                                .map(route -> "route delete " + route.key()))
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n"));
        if (!commands.isEmpty()) {
            EgressTunnel.run("ip -4 -batch -", commands + "\n");
        }
    }
}
