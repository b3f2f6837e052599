// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.api.application.Domain;
import org.jspecify.annotations.Nullable;

/** How many replicas each application has in each domain, and which domains repel it; a change costs the same however large the zone is. */
final class ApplicationIndex {
    /** Selections whose counts are kept up to date; the one that was not asked for longest gives way, and is counted again when it is. */
    private static final int MAX_SELECTIONS = 128;

    private record Located(PlacedPod pod, NodeFacts node) {}

    /** Counts by value of each kind of domain. */
    private static final class Counts {
        private final Map<Domain, Map<String, Integer>> byDomain = new EnumMap<>(Domain.class);

        void change(Domain domain, @Nullable String value, int by) {
            if (value == null) {
                return;
            }
            Map<String, Integer> values = byDomain.computeIfAbsent(domain, kind -> new HashMap<>());
            int now = values.merge(value, by, Integer::sum);
            if (now == 0) {
                values.remove(value);
                if (values.isEmpty()) {
                    byDomain.remove(domain);
                }
            }
        }

        Map<String, Integer> values(Domain domain) {
            return byDomain.getOrDefault(domain, Map.of());
        }
    }

    private final Map<String, Counts> replicas = new HashMap<>();
    private final Map<String, Counts> repelled = new HashMap<>();
    private final Map<String, Integer> staying = new HashMap<>();
    private final Map<String, Located> pods = new HashMap<>();
    private final LinkedHashMap<Selection, Counts> selected = new LinkedHashMap<>();
    /** Of the names in {@link #repelled}, those that are no application's. */
    private final Map<String, Selection> repelledSelections = new HashMap<>();

    void add(PlacedPod pod, NodeFacts node) {
        pods.put(pod.uid(), new Located(pod, node));
        change(pod, node, 1);
    }

    /** With the facts that the node had when the pod was added. */
    void remove(PlacedPod pod, NodeFacts node) {
        pods.remove(pod.uid());
        change(pod, node, -1);
    }

    /** Replicas of the application by value of the domain; the map changes with the ledger. */
    Map<String, Integer> replicas(String application, Domain domain) {
        Counts counts = replicas.get(application);
        return counts == null ? Map.of() : counts.values(domain);
    }

    /** Pods that keep the application away, by value of the domain. */
    Map<String, Integer> repelling(String application, Domain domain) {
        Counts counts = repelled.get(application);
        return counts == null ? Map.of() : counts.values(domain);
    }

    /** The pods that a selection has, by value of the domain; the map changes with the ledger. */
    Map<String, Integer> selected(Selection selection, Domain domain) {
        Counts counts = selected.get(selection);
        if (counts == null) {
            counts = new Counts();
            for (Located each : pods.values()) {
                count(selection, counts, each.pod(), each.node(), 1);
            }
            if (selected.size() == MAX_SELECTIONS) {
                selected.pollFirstEntry();
            }
        }
        selected.putLast(selection, counts);
        return counts.values(domain);
    }

    /** The names under which pods keep this one away: that of its application, and those of selections that have it. */
    List<String> repelledAs(PodRequest pod) {
        List<String> names = new ArrayList<>();
        if (repelled.containsKey(pod.application())) {
            names.add(pod.application());
        }
        repelledSelections.forEach((name, selection) -> {
            if (selection.has(pod.key(), pod.labels())) {
                names.add(name);
            }
        });
        return names;
    }

    /** Replicas of the application that have a node and were not told to end. */
    int staying(String application) {
        return staying.getOrDefault(application, 0);
    }

    /** The same text for the same state. */
    String fingerprint() {
        return text(replicas) + text(repelled) + new TreeMap<>(staying);
    }

    private static String text(Map<String, Counts> all) {
        Map<String, Map<Domain, Map<String, Integer>>> sorted = new TreeMap<>();
        all.forEach((application, counts) -> {
            Map<Domain, Map<String, Integer>> domains = new EnumMap<>(Domain.class);
            counts.byDomain.forEach((domain, values) -> domains.put(domain, new TreeMap<>(values)));
            sorted.put(application, domains);
        });
        return sorted.toString();
    }

    private void change(PlacedPod pod, NodeFacts node, int by) {
        for (Domain domain : Domain.values()) {
            change(replicas, pod.application(), domain, node.domain(domain), by);
        }
        for (NeighbourRule rule : pod.apart()) {
            change(repelled, rule.application(), rule.within(), node.domain(rule.within()), by);
            Selection selection = rule.selection();
            if (selection != null) {
                repelledSelections.compute(
                        rule.application(), (name, _) -> repelled.containsKey(name) ? selection : null);
            }
        }
        selected.forEach((selection, counts) -> count(selection, counts, pod, node, by));
        if (!pod.ending()) {
            staying.merge(pod.application(), by, (before, more) -> before + more == 0 ? null : before + more);
        }
    }

    private static void count(Selection selection, Counts counts, PlacedPod pod, NodeFacts node, int by) {
        if (selection.has(pod.key(), pod.labels())) {
            for (Domain domain : Domain.values()) {
                counts.change(domain, node.domain(domain), by);
            }
        }
    }

    private static void change(
            Map<String, Counts> all, String application, Domain domain, @Nullable String value, int by) {
        Counts counts = all.computeIfAbsent(application, name -> new Counts());
        counts.change(domain, value, by);
        if (counts.byDomain.isEmpty()) {
            all.remove(application);
        }
    }
}
