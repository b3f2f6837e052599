// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the reserved capacity of each node incrementally. A pod counts from its scheduling decision ({@link #assume})
 * until it is gone or finished, so capacity is never given out twice. No update scans the zone, but a changed node is
 * evaluated for each cached set of demands. Not thread-safe.
 */
public final class NodeLedger {
    /** The size of the LRU cache of eligible nodes by demands. */
    static final int MAX_DEMANDS = 256;

    private final Map<String, NodeState> states = new HashMap<>();
    private final TreeMap<String, NodeState> nodes = new TreeMap<>();
    private final List<@Nullable NodeState> bySlot = new ArrayList<>();
    private final Deque<Integer> freeSlots = new ArrayDeque<>();
    private final CapacityOrder order = new CapacityOrder();
    private final ApplicationIndex applications = new ApplicationIndex();
    private final Map<String, PlacedPod> placed = new HashMap<>();
    private final Map<String, PlacedPod> nominations = new HashMap<>();
    private final Set<String> evicting = new HashSet<>();
    private final TreeMap<Integer, Integer> priorities = new TreeMap<>();
    private final Map<String, Integer> floors = new HashMap<>();
    private final Map<String, Integer> ownNodes = new HashMap<>();
    private final Map<String, Integer> refusedNames = new HashMap<>();
    private final Map<Demands, Eligibility> eligibilities = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Demands, Eligibility> eldest) {
            return size() > MAX_DEMANDS;
        }
    };

    /** Returns whether the node's facts changed. */
    public boolean putNode(Node node) {
        return put(NodeFacts.of(node));
    }

    boolean put(NodeFacts facts) {
        NodeState state = state(facts.name());
        if (state.known() && state.facts().equals(facts)) {
            return false;
        }
        takeOut(state);
        state.put(facts);
        nodes.put(facts.name(), state);
        putBack(state);
        return true;
    }

    void reportLoads(Map<String, Double> loads) {
        nodes.forEach((name, node) -> node.reportLoad(loads.getOrDefault(name, 0.0)));
    }

    public void removeNode(String name) {
        NodeState state = nodes.get(name);
        if (state == null) {
            return;
        }
        takeOut(state);
        state.forget();
        nodes.remove(name);
        state.pods().forEach(pod -> applications.add(pod, state.facts()));
        forgetIfUnused(state);
    }

    /** Applies a pod's state from the API server, and returns the node on which capacity may have been freed. */
    public Optional<String> putPod(Pod pod) {
        String uid = pod.getMetadata().getUid();
        if (StatusConditions.isFinished(pod)) {
            return removePod(uid);
        }
        return pod.getSpec().getNodeName() == null ? Optional.empty() : put(PlacedPod.of(pod));
    }

    Optional<String> put(PlacedPod next) {
        PlacedPod now = evicting.contains(next.uid()) ? next.asEnding(true) : next;
        PlacedPod before = placed.get(now.uid());
        if (now.equals(before)) {
            return Optional.empty();
        }
        Optional<String> freed = before == null ? Optional.empty() : take(before);
        withdraw(now.uid());
        give(now);
        return freed;
    }

    /** Reserves the pod's capacity before the API server confirms the binding. */
    public void assume(PodRequest pod, String node) {
        var _ = put(PlacedPod.of(pod, node));
    }

    /** Returns the node on which capacity was freed. */
    public Optional<String> removePod(String uid) {
        evicting.remove(uid);
        withdraw(uid);
        PlacedPod pod = placed.get(uid);
        return pod == null ? Optional.empty() : take(pod);
    }

    /** Returns whether the pod is bound or assumed. */
    public boolean isPlaced(String uid) {
        return placed.containsKey(uid);
    }

    /** Reserves for a preemptor the capacity that its victims will free. */
    public void nominate(PodRequest pod, String node) {
        withdraw(pod.uid());
        PlacedPod promised = PlacedPod.of(pod, node);
        nominations.put(pod.uid(), promised);
        state(node).nominate(promised);
    }

    public Optional<String> nomination(String uid) {
        return Optional.ofNullable(nominations.get(uid)).map(PlacedPod::node);
    }

    /** Marks a victim as terminating, or reverts that if {@code told} is false. */
    public void evict(String uid, boolean told) {
        PlacedPod pod = placed.get(uid);
        if (pod == null) {
            return;
        }
        if (told) {
            evicting.add(uid);
            var _ = put(pod);
        } else if (evicting.remove(uid)) {
            var _ = put(pod.asEnding(false));
        }
    }

    /** Sets the replicas that preemption should leave an application. 0 removes the minimum. */
    public void floor(String application, int replicas) {
        if (replicas == 0) {
            floors.remove(application);
        } else {
            floors.put(application, replicas);
        }
    }

    /** Returns the number of known nodes. */
    public int size() {
        return order.size();
    }

    /** Returns the number of placed replicas that are not terminating. */
    public int staying(String application) {
        return applications.staying(application);
    }

    int floor(String application) {
        return floors.getOrDefault(application, 0);
    }

    ApplicationIndex applications() {
        return applications;
    }

    CapacityOrder order() {
        return order;
    }

    /** Returns all nodes, sorted by name. */
    Collection<NodeState> nodes() {
        return Collections.unmodifiableCollection(nodes.values());
    }

    Optional<NodeState> node(String name) {
        return Optional.ofNullable(nodes.get(name));
    }

    boolean hasLowerThan(int priority) {
        return !priorities.isEmpty() && priorities.firstKey() < priority;
    }

    Eligibility eligible(Demands demands) {
        Demands key = demands.reduced(ownNodes.containsKey(demands.project()), refusedNames.keySet());
        return eligibilities.computeIfAbsent(key, each -> new Eligibility(each, nodes(), bySlot.size()));
    }

    /** Returns the eligible nodes, best first. */
    List<NodeState> few(Eligibility eligible, Policy policy) {
        List<NodeState> found = new ArrayList<>();
        for (int slot : eligible.eligibleSlots()) {
            NodeState node = bySlot.get(slot);
            if (node != null) {
                found.add(node);
            }
        }
        found.sort(CapacityOrder.by(policy));
        return found;
    }

    /** Returns a canonical text of the state, independent of its history. */
    String fingerprint() {
        StringBuilder text = new StringBuilder();
        for (NodeState node : nodes()) {
            text.append(node.facts()).append(node.free()).append(new TreeMap<>(node.replicas()));
            text.append(node.pods()).append('\n');
        }
        for (Policy policy : Policy.values()) {
            order.promising(policy, 0).forEach(node -> text.append(node.name()).append(' '));
        }
        new TreeMap<>(nominations).forEach((uid, pod) -> text.append(pod));
        return text.append(applications.fingerprint()).append(priorities).toString();
    }

    private void give(PlacedPod pod) {
        placed.put(pod.uid(), pod);
        priorities.merge(pod.priority(), 1, Integer::sum);
        NodeState node = state(pod.node());
        reordered(node, () -> node.add(pod));
        applications.add(pod, node.facts());
    }

    private Optional<String> take(PlacedPod pod) {
        placed.remove(pod.uid());
        priorities.computeIfPresent(pod.priority(), (priority, count) -> count == 1 ? null : count - 1);
        NodeState node = state(pod.node());
        reordered(node, () -> node.remove(pod));
        applications.remove(pod, node.facts());
        forgetIfUnused(node);
        return Optional.of(pod.node());
    }

    private void withdraw(String uid) {
        PlacedPod nomination = nominations.remove(uid);
        if (nomination != null) {
            NodeState node = state(nomination.node());
            node.withdraw(uid);
            forgetIfUnused(node);
        }
    }

    private void reordered(NodeState node, Runnable change) {
        if (node.known()) {
            order.remove(node);
            change.run();
            order.add(node);
        } else {
            change.run();
        }
    }

    private NodeState state(String name) {
        NodeState node = states.get(name);
        if (node == null) {
            Integer slot = freeSlots.poll();
            node = new NodeState(name, slot == null ? bySlot.size() : slot);
            states.put(name, node);
            if (slot == null) {
                bySlot.add(node);
            } else {
                bySlot.set(slot, node);
            }
        }
        return node;
    }

    /** Removes a node from all indexes that depend on its facts. */
    private void takeOut(NodeState node) {
        node.pods().forEach(pod -> applications.remove(pod, node.facts()));
        if (node.known()) {
            order.remove(node);
            own(node, -1);
            eligibilities.values().forEach(eligible -> eligible.remove(node));
        }
    }

    private void putBack(NodeState node) {
        node.pods().forEach(pod -> applications.add(pod, node.facts()));
        order.add(node);
        own(node, 1);
        eligibilities.values().forEach(eligible -> eligible.put(node));
    }

    private void own(NodeState node, int by) {
        for (String name : node.facts().operator().refused()) {
            refusedNames.merge(name, by, (before, more) -> before + more == 0 ? null : before + more);
        }
        String project = node.facts()
                .labels()
                .getOrDefault(Labels.NODE_PROJECT, node.facts().soleProject());
        if (!project.isEmpty()) {
            ownNodes.merge(project, by, (before, more) -> before + more == 0 ? null : before + more);
        }
    }

    private void forgetIfUnused(NodeState node) {
        if (!node.known() && node.isEmpty()) {
            states.remove(node.name());
            bySlot.set(node.slot(), null);
            freeSlots.add(node.slot());
        }
    }
}
