// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import static net.statemesh.api.ObjectMetadata.version;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.api.application.Application;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;

/**
 * Overlays the cache with status writes that the watch has not shown yet. Otherwise two applications could be granted
 * the same host.
 */
final class WrittenApplications {
    private final Map<ObjectKey, Application> written = new ConcurrentHashMap<>();

    /** The applications whose last written status has a public port. */
    private final Set<ObjectKey> holdsPorts = ConcurrentHashMap.newKeySet();

    /** Records the API server's response to a write. */
    void wrote(Application application) {
        ObjectKey key = ObjectKey.of(application);
        written.put(key, application);
        if (!application.getStatus().holdsPorts()) {
            holdsPorts.remove(key);
        } else {
            holdsPorts.add(key);
        }
    }

    /** Replaces each stale cached application with its written version. */
    List<Application> over(List<Application> cached) {
        return cached.stream().map(this::newer).toList();
    }

    /** The applications that may hold a public port, including those whose grant the cache does not show yet. */
    List<Application> holdingPorts(ZoneCache cache) {
        Set<ObjectKey> keys = new HashSet<>(holdsPorts);
        cache.applicationIndex().holdingPorts().forEach(holder -> keys.add(ObjectKey.of(holder)));
        return keys.stream()
                .map(key -> cache.applications().getIndexer().getByKey(key.toString()))
                .filter(Objects::nonNull)
                .map(this::newer)
                .toList();
    }

    Application newer(Application cached) {
        ObjectKey key = ObjectKey.of(cached);
        Application mine = written.get(key);
        if (mine == null) {
            return cached;
        }
        boolean behind =
                mine.getMetadata().getUid().equals(cached.getMetadata().getUid()) && version(cached) < version(mine);
        if (behind) {
            return mine;
        }
        written.remove(key, mine);
        return cached;
    }

    void forget(ObjectKey key) {
        written.remove(key);
        holdsPorts.remove(key);
    }
}
