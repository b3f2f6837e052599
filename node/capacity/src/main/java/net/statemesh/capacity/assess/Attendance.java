// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import io.fabric8.kubernetes.api.model.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.node.RelatedNodes;

/** Watches all nodes during one uninterrupted period of leadership. It does no I/O. Not thread-safe. */
final class Attendance {
    /** Nodes need this long to report again after an outage of the zone. */
    static final Duration SETTLING_TIME = Duration.ofMinutes(1);

    private Map<String, NodeWatch> byUid = new HashMap<>();
    private Instant sampledAt;
    private Instant settledAt;

    Attendance(Instant now) {
        sampledAt = now;
        settledAt = now.plus(SETTLING_TIME);
    }

    void sample(ZoneView zone, Instant now) {
        Map<String, NodeWatch> present = new HashMap<>();
        for (Node node : zone.nodes()) {
            NodeWatch watch = of(node).orElseGet(() -> new NodeWatch(node, now));
            watch.follow(node);
            present.put(node.getMetadata().getUid(), watch);
        }
        byUid = present;
        if (isOutage(zone)) {
            settledAt = now.plus(SETTLING_TIME);
        }
        Duration period = Duration.between(sampledAt, now);
        all().forEach(watch -> watch.sample(zone, now, period, now.isBefore(settledAt)));
        sampledAt = now;
    }

    Instant sampledAt() {
        return sampledAt;
    }

    Collection<NodeWatch> all() {
        return byUid.values();
    }

    Optional<NodeWatch> of(Node node) {
        return Optional.ofNullable(byUid.get(node.getMetadata().getUid()));
    }

    /** The zone is at fault if most failure domains are down, and at least two. Those that are usually down count little. */
    private boolean isOutage(ZoneView zone) {
        if (all().stream().filter(watch -> !watch.isUp()).count() < 2) {
            return false;
        }
        Map<String, String> domains =
                RelatedNodes.domains(all().stream().map(NodeWatch::node).toList());
        Map<Boolean, List<Double>> weightsByUp = all().stream()
                .filter(watch -> !watch.isAnnounced(zone))
                .collect(Collectors.groupingBy(
                        watch -> domains.getOrDefault(watch.node().getMetadata().getName(), "")))
                .values()
                .stream()
                .collect(Collectors.partitioningBy(
                        domain -> domain.stream().anyMatch(NodeWatch::isUp),
                        Collectors.mapping(
                                domain -> domain.stream()
                                        .mapToDouble(NodeWatch::availability)
                                        .max()
                                        .orElseThrow(),
                                Collectors.toList())));
        List<Double> down = weightsByUp.getOrDefault(false, List.of());
        return down.size() >= 2 && sum(down) > sum(weightsByUp.getOrDefault(true, List.of()));
    }

    private static double sum(List<Double> weights) {
        return weights.stream().mapToDouble(Double::doubleValue).sum();
    }
}
