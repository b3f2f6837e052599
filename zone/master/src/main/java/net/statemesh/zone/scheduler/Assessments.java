// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Node;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.RelatedNodes;

/** Parses each node's standing once for each change, and groups related nodes once for each batch of changes. */
final class Assessments {
    private record Parsed(String text, NodeStanding standing) {}

    private final Map<String, Parsed> standings = new HashMap<>();
    private final Map<String, Map<String, String>> relatedLabels = new HashMap<>();
    private Map<String, String> groups = Map.of();
    private boolean groupsAreStale;
    private long nextExpiry = Long.MAX_VALUE;

    /** Until the time is known, every standing that can expire counts as expired. */
    private Instant wallTime = Instant.MAX;

    boolean setWallTime(Instant time) {
        wallTime = time;
        if (time.getEpochSecond() < nextExpiry) {
            return false;
        }
        nextExpiry = Long.MAX_VALUE;
        return true;
    }

    /** The result's group may be out of date until the next call of {@link #regroup}. */
    Assessment put(Node node) {
        String name = node.getMetadata().getName();
        Map<String, String> labels = ObjectMetadata.labels(node);
        if (RelatedNodes.relations(labels).isEmpty()) {
            groupsAreStale |= relatedLabels.remove(name) != null;
            return standing(name, node);
        }
        groupsAreStale |= !labels.equals(relatedLabels.put(name, Map.copyOf(labels)));
        return standing(name, node).inGroup(groups.getOrDefault(name, name));
    }

    void remove(String name) {
        standings.remove(name);
        groupsAreStale |= relatedLabels.remove(name) != null;
    }

    /** Brings the groups in the ledger up to date. */
    void regroup(NodeLedger ledger) {
        if (groupsAreStale) {
            groupsAreStale = false;
            groups = RelatedNodes.domainsOfLabels(relatedLabels);
            groups.forEach((name, group) ->
                    ledger.node(name).ifPresent(node -> ledger.put(node.facts().inGroup(group))));
        }
    }

    private Assessment standing(String name, Node node) {
        String text = ObjectMetadata.annotations(node).get(NodeStanding.ANNOTATION);
        if (text == null) {
            return Assessment.NONE;
        }
        Parsed known = standings.get(name);
        if (known == null || !known.text().equals(text)) {
            known = new Parsed(text, NodeStanding.of(node));
            standings.put(name, known);
        }
        if (!known.standing().hasExpired(wallTime)) {
            nextExpiry = Math.min(nextExpiry, known.standing().expires());
        }
        return Assessment.of(known.standing(), wallTime);
    }
}
