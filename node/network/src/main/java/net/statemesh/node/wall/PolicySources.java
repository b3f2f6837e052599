// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.datapath.changes.Delta;
import net.statemesh.datapath.policy.PodGroup;
import net.statemesh.datapath.policy.PolicyIndex;
import net.statemesh.node.kube.ObjectChanges;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a node compiles network policies from up to date, one changed object at a time. One thread calls it at a
 * time.
 */
final class PolicySources {
    private final ObjectChanges<EndpointSlice> sliceChanges = new ObjectChanges<>();
    private final ObjectChanges<NetworkPolicy> policyChanges = new ObjectChanges<>();
    private final ObjectChanges<Namespace> namespaceChanges = new ObjectChanges<>();
    private final PolicyIndex index = new PolicyIndex();

    /** By the key of their EndpointSlice. */
    private final Map<String, PodGroup> listed = new HashMap<>();

    private final Map<String, PodGroup> remote = new HashMap<>();

    /** The listed groups without this node's addresses, and by its address a group for each pod of this node. */
    private final Map<String, PodGroup> effective = new HashMap<>();

    private Set<String> localAddresses = Set.of();
    private Delta<PodGroup> untaken = Delta.empty();
    private long version;

    /** @param local the pods of this node by address, which the API may not know yet */
    void update(
            Supplier<List<EndpointSlice>> slices,
            Supplier<List<NetworkPolicy>> policies,
            Supplier<List<Namespace>> namespaces,
            Map<String, Pod> local) {
        updateLocal(local);
        sliceChanges.report(slices, this::sliceChanged);
        policyChanges.report(policies, this::policyChanged);
        namespaceChanges.report(namespaces, this::namespaceChanged);
    }

    /** Changes whenever compiling may give another result. */
    long version() {
        return version;
    }

    /** Returns the live index, which {@link #update} modifies. */
    PolicyIndex index() {
        return index;
    }

    Collection<PodGroup> groups() {
        return effective.values();
    }

    List<PodGroup> remoteGroups() {
        return List.copyOf(remote.values());
    }

    /** Returns how {@link #groups()} has changed since the last call. */
    Delta<PodGroup> takeChangedGroups() {
        Delta<PodGroup> taken = untaken;
        untaken = Delta.empty();
        return taken;
    }

    /** All groups are read only when a pod starts or ends on this node. */
    private void updateLocal(Map<String, Pod> local) {
        if (!localAddresses.equals(local.keySet())) {
            localAddresses.stream()
                    .filter(address -> !local.containsKey(address))
                    .forEach(address -> put(address, null));
            localAddresses = Set.copyOf(local.keySet());
            listed.forEach((key, group) -> put(key, ZonePods.without(localAddresses, group)));
        }
        local.forEach((address, pod) -> put(address, ZonePods.group(pod, address)));
    }

    private void sliceChanged(@Nullable EndpointSlice before, @Nullable EndpointSlice after) {
        String key = Cache.metaNamespaceKeyFunc(after == null ? before : after);
        PodGroup group = after != null && ZonePods.listsPods(after) ? ZonePods.group(after) : null;
        PodGroup imported = after != null && RemotePods.listsPods(after) ? RemotePods.group(after) : null;
        listed.compute(key, (_, _) -> group);
        put(key, group == null ? null : ZonePods.without(localAddresses, group));
        reindex(remote, key, imported);
    }

    private void put(String key, @Nullable PodGroup group) {
        untaken.replace(reindex(effective, key, group), group);
    }

    /** Returns the previous group. */
    private @Nullable PodGroup reindex(Map<String, PodGroup> groups, String key, @Nullable PodGroup group) {
        PodGroup before = group == null ? groups.remove(key) : groups.put(key, group);
        if (!Objects.equals(before, group)) {
            Optional.ofNullable(before).ifPresent(index::remove);
            Optional.ofNullable(group).ifPresent(index::add);
            version++;
        }
        return before;
    }

    private void policyChanged(@Nullable NetworkPolicy before, @Nullable NetworkPolicy after) {
        Optional.ofNullable(before).ifPresent(index::remove);
        Optional.ofNullable(after).ifPresent(index::add);
        version++;
    }

    private void namespaceChanged(@Nullable Namespace before, @Nullable Namespace after) {
        index.label(
                Objects.requireNonNull(after == null ? before : after)
                        .getMetadata()
                        .getName(),
                Optional.ofNullable(after)
                        .map(namespace -> namespace.getMetadata().getLabels())
                        .orElse(Map.of()));
        version++;
    }
}
