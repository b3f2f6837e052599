// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.node.kube.NodeApi;
import org.jspecify.annotations.Nullable;

/**
 * The pods that are bound to this node; empty until {@link #isListed}. A new watch replaces the previous one only once
 * it has listed all pods. The class is thread-safe.
 */
final class LocalPods {
    private final Set<String> forced = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Map<String, Pod> byName;

    boolean isListed() {
        return byName != null;
    }

    Collection<Pod> all() {
        Map<String, Pod> known = byName;
        return known == null ? List.of() : List.copyOf(known.values());
    }

    Optional<Pod> find(String uid) {
        return all().stream()
                .filter(pod -> uid.equals(pod.getMetadata().getUid()))
                .findAny();
    }

    /**
     * Returns the UIDs of the pods that must stop at once, and forgets those that are gone and no longer run. A pod that
     * is merely absent, as after a restore, keeps its grace period.
     */
    Set<String> forced(Set<String> running) {
        forced.retainAll(running);
        all().stream()
                .filter(pod -> !OverduePods.mayRun(pod))
                .forEach(pod -> forced.add(pod.getMetadata().getUid()));
        return Set.copyOf(forced);
    }

    /** The listener for one watch, which calls {@code onChange} after each change. */
    NodeApi.PodListener listener(Runnable onChange) {
        Map<String, Pod> watched = new ConcurrentHashMap<>();
        return new NodeApi.PodListener() {
            @Override
            public void changed(Pod pod) {
                watched.put(Cache.metaNamespaceKeyFunc(pod), pod);
                onChange.run();
            }

            @Override
            public void gone(Pod pod) {
                if (!OverduePods.mayRun(pod)) {
                    forced.add(pod.getMetadata().getUid());
                }
                watched.remove(Cache.metaNamespaceKeyFunc(pod));
                onChange.run();
            }

            @Override
            public void listed(List<Pod> all) {
                all.forEach(pod -> watched.putIfAbsent(Cache.metaNamespaceKeyFunc(pod), pod));
                byName = watched;
                onChange.run();
            }
        };
    }
}
