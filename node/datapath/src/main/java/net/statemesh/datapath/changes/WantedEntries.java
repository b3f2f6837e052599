// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.changes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The entries that several sources want in one map. A key stays while any source wants it, and has the value of the
 * newest one. It is not thread-safe.
 */
public final class WantedEntries<K, V> {
    private final Map<K, List<V>> values = new HashMap<>();
    private final Set<K> pending = new HashSet<>();

    /** The map already has the keys in {@code found}, which are obsolete unless a source wants them. */
    public WantedEntries(Collection<K> found) {
        pending.addAll(found);
    }

    public void add(Map<K, V> source) {
        source.forEach((key, value) ->
                values.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(value));
        pending.addAll(source.keySet());
    }

    public void remove(Map<K, V> source) {
        source.forEach((key, value) -> values.computeIfPresent(key, (_, wanted) -> {
            wanted.remove(value);
            return wanted.isEmpty() ? null : wanted;
        }));
        pending.addAll(source.keySet());
    }

    public Optional<V> get(K key) {
        return Optional.ofNullable(values.get(key)).map(List::getLast);
    }

    /** The entries that may have changed since {@link #markWritten}. */
    public Map<K, V> changed() {
        Map<K, V> changed = new HashMap<>();
        pending.forEach(key -> get(key).ifPresent(value -> changed.put(key, value)));
        return changed;
    }

    /** The keys that have lost their last source since {@link #markWritten}. */
    public List<K> obsolete() {
        return pending.stream().filter(key -> !values.containsKey(key)).toList();
    }

    /** Until this is called, a failed write is repeated with the next change. */
    public void markWritten() {
        pending.clear();
    }
}
