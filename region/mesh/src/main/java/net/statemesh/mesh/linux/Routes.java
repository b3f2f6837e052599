// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.linux;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.MtuSearch;
import net.statemesh.mesh.path.PathTable;
import net.statemesh.mesh.path.Topology;

/**
 * The mesh's routes and routing rules. The main table holds the selected path and MTU of each peer. Each interface also
 * has a table of its own, which probes and relayed packets use.
 */
public final class Routes {
    /** Marks the routes that the mesh owns. */
    private static final int PROTOCOL = 218;
    /** The first rule priority and the first table number. */
    private static final int FIRST = 2_180;

    private static final int MAIN_TABLE = 254;
    private static final int LAST_RESORT_METRIC = 4_000;
    private static final Ipv4Range DEFAULT = new Ipv4Range(0, 0);

    private record Key(Ipv4Range destination, int table, int metric) {
        static Key inMain(Ipv4Range destination) {
            return new Key(destination, MAIN_TABLE, 0);
        }

        String selector() {
            return destination + " table " + table + " metric " + metric + " proto " + PROTOCOL;
        }
    }

    private record Target(String type, String options) {
        static final Target UNREACHABLE = new Target("unreachable", "");
        static final Target NEXT_TABLE = new Target("throw", "");
        static final Target ADOPTED = new Target("", "");

        static Target through(Link link, Ipv4Range source, int mtu) {
            return new Target("unicast", " dev " + link.device() + " src " + source + " mtu " + mtu);
        }
    }

    private Map<Key, Target> installed = Map.of();

    /** Restores missing rules and reads the routes that exist, so that the next {@link #apply} repairs them. */
    public void audit() throws IOException {
        Set<Integer> present = rules();
        List<String> commands = new ArrayList<>();
        for (int slot = 0; slot <= Link.SLOTS; slot++) {
            String rule = slot < Link.SLOTS
                    ? "iif lo ipproto 17 sport " + (Link.PROBE_PORT + slot) + " lookup " + (FIRST + slot)
                    : "iif " + Link.device(Link.RELAY_SLOT) + " lookup " + (FIRST + Link.RELAY_SLOT);
            if (!present.contains(FIRST + slot)) {
                commands.add("rule add priority " + (FIRST + slot) + " " + rule);
            }
        }
        if (!present.contains(RegionTraffic.MARK)) {
            commands.add("rule add priority %1$s fwmark %1$s lookup %1$s".formatted(RegionTraffic.MARK));
        }
        Tool.ipBatch(commands);
        installed = read();
    }

    public void apply(Topology topology, PathTable paths) throws IOException {
        Ipv4Range source = topology.config().address();
        Map<Key, Target> wanted = new HashMap<>();
        for (Ipv4Range range : topology.config().ranges()) {
            // If the interfaces disappear, the default route must not carry the zone's packets in clear text.
            wanted.put(new Key(range, MAIN_TABLE, LAST_RESORT_METRIC), Target.UNREACHABLE);
            wanted.put(Key.inMain(range), Target.through(paths.fallback(), source, MtuSearch.BASE));
            topology.links()
                    .forEach(link -> wanted.put(
                            new Key(range, FIRST + link.slot(), 0), Target.through(link, source, MtuSearch.MAX)));
        }
        // Only marked packets of pods use this table, so other zones cannot attract the machine's own traffic.
        topology.gateway()
                .ifPresent(gateway -> wanted.put(
                        new Key(DEFAULT, RegionTraffic.MARK, 0),
                        paths.selected(gateway)
                                .filter(path -> topology.upstream(path.link())
                                        .orElse(gateway)
                                        .equals(gateway))
                                .map(path -> Target.through(path.link(), source, path.mtu()))
                                .orElse(Target.through(Link.DIRECT, source, MtuSearch.BASE))));
        topology.ownPods().ifPresent(pods -> {
            wanted.put(new Key(pods, MAIN_TABLE, LAST_RESORT_METRIC), Target.UNREACHABLE);
            wanted.put(new Key(pods, FIRST + Link.RELAY_SLOT, 0), Target.NEXT_TABLE);
        });
        for (Grant peer : topology.peers().values()) {
            Optional<Target> selected =
                    paths.selected(peer).map(path -> Target.through(path.link(), source, path.mtu()));
            for (Ipv4Range range : peer.ranges()) {
                // The route of an earlier process remains until the probes have a result.
                selected.or(() -> Optional.ofNullable(installed.get(Key.inMain(range)))
                                .filter(_ -> paths.isProbed(peer)))
                        .ifPresent(target -> wanted.put(Key.inMain(range), target));
            }
        }
        Tool.ipBatch(changes(installed, wanted));
        installed = wanted;
    }

    public static void remove() throws IOException {
        List<String> commands = changes(read(), Map.of());
        rules().forEach(priority -> commands.add("rule delete priority " + priority));
        Tool.ipBatch(commands);
    }

    private static List<String> changes(Map<Key, Target> from, Map<Key, Target> to) {
        List<String> commands = new ArrayList<>();
        to.forEach((key, target) -> {
            if (!target.equals(from.get(key))) {
                commands.add("route replace " + target.type + " " + key.selector() + target.options);
            }
        });
        from.keySet().stream()
                .filter(key -> !to.containsKey(key))
                .forEach(key -> commands.add("route delete " + key.selector()));
        return commands;
    }

    private static Map<Key, Target> read() throws IOException {
        Map<Key, Target> routes = new HashMap<>();
        for (JsonNode route : Tool.json("ip -4 -json -Numeric route show table all proto " + PROTOCOL)) {
            Ipv4Range destination = Ipv4Range.parse(route.path("dst").asText()).orElse(DEFAULT);
            routes.put(
                    new Key(
                            destination,
                            route.path("table").asInt(MAIN_TABLE),
                            route.path("metric").asInt()),
                    Target.ADOPTED);
        }
        return routes;
    }

    private static Set<Integer> rules() throws IOException {
        return Tool.json("ip -4 -json rule show").findValues("priority").stream()
                .map(JsonNode::asInt)
                .filter(priority ->
                        (priority >= FIRST && priority <= FIRST + Link.SLOTS) || priority == RegionTraffic.MARK)
                .collect(Collectors.toSet());
    }
}
