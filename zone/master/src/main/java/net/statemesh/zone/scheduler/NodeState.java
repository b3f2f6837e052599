// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** A node with its pods and free capacity. Only the ledger modifies it. */
final class NodeState {
    private final int slot;
    private NodeFacts facts;
    private boolean known;
    private Resources free;
    private double reportedLoad;
    private final TreeMap<String, PlacedPod> pods = new TreeMap<>();
    private final Map<String, Integer> replicas = new HashMap<>();
    private final TreeMap<String, PlacedPod> nominated = new TreeMap<>();

    /** Creates the state. {@code slot} is a small unique array index. */
    NodeState(String name, int slot) {
        this.slot = slot;
        this.facts = NodeFacts.unknown(name);
        this.free = facts.allocatable();
    }

    int slot() {
        return slot;
    }

    String name() {
        return facts.name();
    }

    NodeFacts facts() {
        return facts;
    }

    /** Returns whether the Node exists. Its pods can be seen before and after that. */
    boolean known() {
        return known;
    }

    void put(NodeFacts now) {
        facts = now;
        known = true;
        count();
    }

    void forget() {
        facts = NodeFacts.unknown(name());
        known = false;
        reportedLoad = 0;
        count();
    }

    void add(PlacedPod pod) {
        pods.put(pod.uid(), pod);
        if (!pod.ending()) {
            replicas.merge(pod.application(), 1, Integer::sum);
        }
        free = free.minus(pod.resources());
    }

    void remove(PlacedPod pod) {
        pods.remove(pod.uid());
        if (!pod.ending()) {
            replicas.computeIfPresent(pod.application(), (application, count) -> count == 1 ? null : count - 1);
        }
        free = free.plus(pod.resources());
    }

    void nominate(PlacedPod pod) {
        nominated.put(pod.uid(), pod);
    }

    void withdraw(String uid) {
        nominated.remove(uid);
    }

    boolean isEmpty() {
        return pods.isEmpty() && nominated.isEmpty();
    }

    void reportLoad(double share) {
        reportedLoad = Assessment.share(share);
    }

    /** Returns the load from 0 to 1. The node's own report counts only if it is worse than what the zone observes. */
    double load() {
        return Math.max(reportedLoad, facts.assessment().slowness());
    }

    Resources free() {
        return free;
    }

    /** Returns the free capacity minus the nominations of other pods with at least this priority. */
    Resources freeFor(PodRequest pod) {
        if (nominated.isEmpty()) {
            return free;
        }
        Resources left = free;
        for (PlacedPod other : nominated.values()) {
            if (other.priority() >= pod.priority() && !other.uid().equals(pod.uid())) {
                left = left.minus(other.resources());
            }
        }
        return left;
    }

    boolean hasLowerThan(int priority) {
        for (PlacedPod pod : pods.values()) {
            if (pod.priority() < priority) {
                return true;
            }
        }
        return false;
    }

    /** Excludes terminating replicas. */
    int replicasOf(String application) {
        return replicas.getOrDefault(application, 0);
    }

    Map<String, Integer> replicas() {
        return Collections.unmodifiableMap(replicas);
    }

    /** Returns the pods, sorted by UID. */
    Collection<PlacedPod> pods() {
        return Collections.unmodifiableCollection(pods.values());
    }

    private void count() {
        free = pods.values().stream().map(PlacedPod::resources).reduce(facts.allocatable(), Resources::minus);
    }
}
