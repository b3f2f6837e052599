// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A map that drops its least recently used entries when their total weight passes a limit. It is not thread-safe. */
public final class LruCache<K, V> {
    private record Weighed<V>(V value, long weight) {}

    private final Map<K, Weighed<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxWeight;
    private final Consumer<K> onEviction;
    private long weight;

    public LruCache(long maxWeight) {
        this(maxWeight, _ -> {});
    }

    public LruCache(long maxWeight, Consumer<K> onEviction) {
        this.maxWeight = maxWeight;
        this.onEviction = onEviction;
    }

    public @Nullable V get(K key) {
        Weighed<V> found = entries.get(key);
        return found == null ? null : found.value();
    }

    public void put(K key, V value, long valueWeight) {
        Weighed<V> replaced = entries.put(key, new Weighed<>(value, valueWeight));
        weight += valueWeight - (replaced == null ? 0 : replaced.weight());
        while (weight > maxWeight) {
            K oldest = entries.keySet().iterator().next();
            remove(oldest);
            onEviction.accept(oldest);
        }
    }

    public void remove(K key) {
        Weighed<V> removed = entries.remove(key);
        if (removed != null) {
            weight -= removed.weight();
        }
    }

    public void clear() {
        entries.clear();
        weight = 0;
    }
}
