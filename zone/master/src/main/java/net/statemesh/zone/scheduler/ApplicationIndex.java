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

/**
 * Counts each application's replicas and anti-affinity rules per topology domain. An update's cost is independent of
 * the zone's size.
 */
final class ApplicationIndex {
    /** The size of the LRU cache of selections. An evicted one is recounted on its next use. */
    private static final int MAX_SELECTIONS = 128;

    private record InGroup(String application, String group) {}

    private record Located(PlacedPod pod, NodeFacts node) {}

    /** Counts by kind and value of the domain. */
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
    private final Map<InGroup, Integer> stayingInGroup = new HashMap<>();
    private final Map<String, Located> pods = new HashMap<>();
    private final LinkedHashMap<Selection, Counts> selected = new LinkedHashMap<>();
    /** The selections among the keys of {@link #repelled}. */
    private final Map<String, Selection> repelledSelections = new HashMap<>();

    void add(PlacedPod pod, NodeFacts node) {
        pods.put(pod.uid(), new Located(pod, node));
        change(pod, node, 1);
    }

    /** Needs the node facts with which the pod was added. */
    void remove(PlacedPod pod, NodeFacts node) {
        pods.remove(pod.uid());
        change(pod, node, -1);
    }

    /** Returns a live map of the application's replicas by domain value. */
    Map<String, Integer> replicas(String application, Domain domain) {
        Counts counts = replicas.get(application);
        return counts == null ? Map.of() : counts.values(domain);
    }

    /** Returns the number of pods with anti-affinity to the application, by domain value. */
    Map<String, Integer> repelling(String application, Domain domain) {
        Counts counts = repelled.get(application);
        return counts == null ? Map.of() : counts.values(domain);
    }

    /** Returns a live map of the selected pods by domain value. */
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

    /** Returns the application and selection names through which other pods' anti-affinity matches this pod. */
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

    /** Returns the number of placed replicas that are not terminating. */
    int staying(String application) {
        return staying.getOrDefault(application, 0);
    }

    /** Returns the replicas that are not terminating on a node and the nodes that are related to it. */
    int stayingAround(String application, NodeState node) {
        String group = node.facts().assessment().group();
        return group.isEmpty()
                ? node.replicasOf(application)
                : stayingInGroup.getOrDefault(new InGroup(application, group), 0);
    }

    /** Returns a canonical text of the state. */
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
            if (!node.assessment().group().isEmpty()) {
                stayingInGroup.merge(
                        new InGroup(pod.application(), node.assessment().group()),
                        by,
                        (before, more) -> before + more == 0 ? null : before + more);
            }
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
