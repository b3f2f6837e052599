// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.ingress;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import net.statemesh.zone.cache.ObjectKey;

/** Indexes the objects of one kind by host. */
final class HostIndex {
    private final Map<ObjectKey, Set<String>> hosts = new HashMap<>();
    private final Map<String, Set<ObjectKey>> objects = new HashMap<>();

    /**
     * Replaces an object's hosts, and returns the union of the old and new ones.
     *
     * @param now empty for a deleted object
     */
    synchronized Set<String> put(ObjectKey object, Set<String> now) {
        Set<String> before =
                Objects.requireNonNullElse(now.isEmpty() ? hosts.remove(object) : hosts.put(object, now), Set.of());
        for (String host : before) {
            objects.computeIfPresent(host, (_, keys) -> keys.remove(object) && keys.isEmpty() ? null : keys);
        }
        now.forEach(host -> objects.computeIfAbsent(host, _ -> new HashSet<>()).add(object));
        Set<String> both = new HashSet<>(before);
        both.addAll(now);
        return both;
    }

    synchronized List<ObjectKey> withAnyOf(Set<String> wanted) {
        return wanted.stream()
                .flatMap(host -> objects.getOrDefault(host, Set.of()).stream())
                .distinct()
                .toList();
    }
}
