// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.ObjectMetadata;

/** Groups nodes into failure domains. Nodes are related if they share an owner or a subnet, also through other nodes. */
public final class RelatedNodes {
    private RelatedNodes() {}

    /** Maps each node's name to its domain, which is the alphabetically first name among the node and its related nodes. */
    public static Map<String, String> domains(Collection<Node> nodes) {
        Map<String, Map<String, String>> labels = new HashMap<>();
        nodes.forEach(node -> labels.put(node.getMetadata().getName(), ObjectMetadata.labels(node)));
        return domainsOfLabels(labels);
    }

    /** Returns the {@link #domains} for the labels of each node. */
    public static Map<String, String> domainsOfLabels(Map<String, Map<String, String>> labelsByNode) {
        Map<String, String> parents = new HashMap<>();
        Map<String, String> firstByRelation = new HashMap<>();
        labelsByNode.forEach((node, labels) -> {
            for (String relation : relations(labels)) {
                String own = root(parents, node);
                String other = root(parents, firstByRelation.computeIfAbsent(relation, _ -> node));
                if (own.compareTo(other) < 0) {
                    parents.put(other, own);
                } else if (!own.equals(other)) {
                    parents.put(own, other);
                }
            }
        });
        Map<String, String> domains = new HashMap<>();
        labelsByNode.keySet().forEach(node -> domains.put(node, root(parents, node)));
        return domains;
    }

    /** Returns the labels that can relate a node to others, as {@code key=value}. */
    public static List<String> relations(Map<String, String> labels) {
        return Stream.of(TrustTier.OWNER_LABEL, TrustTier.SUBNET_LABEL)
                .filter(key -> !labels.getOrDefault(key, "").isEmpty())
                .map(key -> key + "=" + labels.get(key))
                .toList();
    }

    /** Also halves the path to the root, which keeps later searches short. */
    private static String root(Map<String, String> parents, String node) {
        String current = node;
        for (String parent = parents.get(current); parent != null; parent = parents.get(current)) {
            String next = parents.getOrDefault(parent, parent);
            parents.put(current, next);
            current = next;
        }
        return current;
    }
}
