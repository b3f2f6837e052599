// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.host.NodeAddresses;

/** Chooses a node's gateways from their announcements. It is thread-safe, and has no clock. */
final class GatewayChoice {
    static final long SILENCE_MILLIS = 5_000;

    private record Heard(Announcement announcement, long millis) {}

    private final NodeAddresses node;
    private final Map<Ipv4Range, Heard> heard = new HashMap<>();

    /** When announcements began or resumed. Until all gateways could be heard, silence means nothing. */
    private long hearingSinceMillis;

    GatewayChoice(NodeAddresses node) {
        this.node = node;
    }

    synchronized void announced(Ipv4Range sender, Announcement announcement, long nowMillis) {
        if (node.zone().control().contains(sender)) {
            if (live(Optional.empty(), nowMillis).isEmpty()) {
                hearingSinceMillis = nowMillis;
            }
            heard.put(sender, new Heard(announcement, nowMillis));
        }
    }

    /**
     * A change breaks connections, so a working gateway is left only for an edge machine. A silent one stays if there
     * is no other, because its kernel forwards without its process.
     */
    synchronized Optional<Ipv4Range> choose(Optional<Ipv4Range> fixed, Optional<Ipv4Range> current, long nowMillis) {
        List<Ipv4Range> live = live(fixed, nowMillis);
        List<Ipv4Range> best = live.stream().anyMatch(this::isEdge)
                ? live.stream().filter(this::isEdge).toList()
                : live;
        boolean keep = current.filter(
                        gateway -> best.contains(gateway) || nowMillis - hearingSinceMillis < SILENCE_MILLIS)
                .isPresent();
        return keep || best.isEmpty()
                ? current
                : Optional.of(best.get(Math.floorMod(node.address().first(), best.size())));
    }

    /** Returns the live control machines, which run cluster DNS. */
    synchronized List<String> resolvers(long nowMillis) {
        return live(Optional.empty(), nowMillis).stream()
                .filter(gateway -> !isEdge(gateway))
                .map(Ipv4Range::toString)
                .toList();
    }

    synchronized List<Ipv4Range> live(Optional<Ipv4Range> fixed, long nowMillis) {
        return heard.entrySet().stream()
                .filter(each -> nowMillis - each.getValue().millis() < SILENCE_MILLIS)
                .filter(each -> fixed.map(each.getValue().announcement().addresses()::contains)
                        .orElse(true))
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparingInt(Ipv4Range::first))
                .toList();
    }

    private boolean isEdge(Ipv4Range gateway) {
        return gateway.first() >= node.zone().edgeAddress(0).first();
    }
}
