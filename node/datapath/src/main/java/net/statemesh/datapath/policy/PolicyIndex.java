// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.machine.LabelMatcher;
import org.jspecify.annotations.Nullable;

/**
 * The namespaces, network policies and pod groups of a zone, indexed so that compiling a pod's rules reads only what
 * its policies select. It is not thread-safe. To update a policy or group, remove the old value and add the new.
 */
public final class PolicyIndex {
    private final Map<String, Map<String, String>> labels = new HashMap<>();
    private final Map<Map.Entry<String, String>, List<String>> namespacesByLabel = new HashMap<>();
    private final Map<String, List<NetworkPolicy>> policies = new HashMap<>();
    private final Map<String, List<PodGroup>> groups = new HashMap<>();

    static PolicyIndex of(
            Map<String, Map<String, String>> namespaces,
            Collection<NetworkPolicy> policies,
            Collection<PodGroup> groups) {
        PolicyIndex index = new PolicyIndex();
        namespaces.forEach(index::label);
        policies.forEach(index::add);
        groups.forEach(index::add);
        return index;
    }

    /** Replaces the labels of a namespace. A deleted namespace has none. */
    public void label(String namespace, Map<String, String> latest) {
        Map<String, String> before = latest.isEmpty() ? labels.remove(namespace) : labels.put(namespace, latest);
        if (before != null) {
            before.forEach((key, value) -> remove(namespacesByLabel, Map.entry(key, value), namespace));
        }
        latest.forEach((key, value) -> add(namespacesByLabel, Map.entry(key, value), namespace));
    }

    public void add(NetworkPolicy policy) {
        add(policies, policy.getMetadata().getNamespace(), policy);
    }

    public void add(PodGroup group) {
        add(groups, group.namespace(), group);
    }

    private static <K, V> void add(Map<K, List<V>> index, K key, V value) {
        index.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(value);
    }

    public void remove(NetworkPolicy policy) {
        remove(policies, policy.getMetadata().getNamespace(), policy);
    }

    public void remove(PodGroup group) {
        remove(groups, group.namespace(), group);
    }

    private static <K, V> void remove(Map<K, List<V>> index, K key, V value) {
        index.computeIfPresent(key, (_, values) -> values.remove(value) && values.isEmpty() ? null : values);
    }

    List<NetworkPolicy> policiesIn(String namespace) {
        return policies.getOrDefault(namespace, List.of());
    }

    Stream<PodGroup> groupsIn(String namespace) {
        return groups.getOrDefault(namespace, List.of()).stream();
    }

    Stream<PodGroup> allGroups() {
        return groups.values().stream().flatMap(List::stream);
    }

    /** Only a selector without {@code matchLabels} reads all namespaces. */
    Stream<String> selected(LabelSelector selector) {
        Collection<String> candidates = Stream.ofNullable(selector.getMatchLabels())
                .flatMap(wanted -> wanted.entrySet().stream())
                .<Collection<String>>map(label -> namespacesByLabel.getOrDefault(label, List.of()))
                .min(Comparator.comparingInt(Collection::size))
                .orElse(groups.keySet());
        return candidates.stream().filter(name -> selects(selector, labels.getOrDefault(name, Map.of())));
    }

    /** A null or empty selector matches everything. */
    static boolean selects(@Nullable LabelSelector selector, Map<String, String> labels) {
        return selector == null
                || (Objects.requireNonNullElse(selector.getMatchLabels(), Map.<String, String>of()).entrySet().stream()
                                .allMatch(wanted -> wanted.getValue().equals(labels.get(wanted.getKey())))
                        && selector.getMatchExpressions().stream()
                                .allMatch(wanted -> LabelMatcher.matches(
                                        wanted.getOperator(), wanted.getValues(), labels.get(wanted.getKey()))));
    }
}
