// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.node;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import net.statemesh.zone.cache.ZoneCache;

/**
 * Detects cluster nodes outside the zone's selector. Controllers do not watch them, but they may still run replicas.
 */
public final class OtherNodes {
    private static final Duration CACHE_TTL = Duration.ofSeconds(10);

    private record Lookup(boolean there, long atNanos) {}

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final LongSupplier nanoTime;
    private final Map<String, Lookup> lookups = new ConcurrentHashMap<>();

    public OtherNodes(KubernetesClient client, ZoneCache cache, LongSupplier nanoTime) {
        this.client = client;
        this.cache = cache;
        this.nanoTime = nanoTime;
    }

    /** Returns whether the node exists outside the zone. If the API request fails, it assumes so. */
    public boolean has(String name) {
        if (cache.nodes().getIndexer().getByKey(name) != null) {
            return false;
        }
        long now = nanoTime.getAsLong();
        lookups.values().removeIf(answer -> now - answer.atNanos() >= CACHE_TTL.toNanos());
        return lookups.computeIfAbsent(name, unknown -> new Lookup(isThere(unknown), now))
                .there();
    }

    private boolean isThere(String name) {
        try {
            return client.nodes().withName(name).get() != null;
        } catch (KubernetesClientException e) {
            return true;
        }
    }
}
