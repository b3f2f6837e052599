// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import static net.statemesh.api.ObjectMetadata.version;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import net.statemesh.api.application.Release;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;

/** Overlays the cached releases with the master's writes that the watch has not shown yet. */
final class WrittenReleases {
    private final ZoneCache cache;
    /** By application, and then by name. The inner maps are replaced and never changed. */
    private final Map<ObjectKey, Map<String, Release>> written = new ConcurrentHashMap<>();

    WrittenReleases(ZoneCache cache) {
        this.cache = cache;
        cache.releases()
                .addEventHandler(ChangeHandler.of(present -> {}, gone -> change(gone, own -> own.remove(name(gone)))));
    }

    /** Records the API server's response to a write. */
    void wrote(Release release) {
        change(release, own -> own.put(name(release), release));
    }

    /** Returns the release's pending written version, or else the argument. */
    Release latest(Release planned) {
        return written.getOrDefault(applicationOf(planned), Map.of()).getOrDefault(name(planned), planned);
    }

    /**
     * Returns the application's releases. The overlay is read before the cache, so that no write is missed in between.
     */
    List<Release> of(ObjectKey application, String uid) {
        Map<String, Release> newest = new HashMap<>(written.getOrDefault(application, Map.of()));
        for (Release cached : cache.releasesOfApplication(application)) {
            String key = name(cached);
            Release mine = newest.get(key);
            if (mine == null || version(mine) <= version(cached)) {
                newest.put(key, cached);
            }
            if (mine != null && version(mine) <= version(cached)) {
                change(mine, own -> own.remove(key, mine));
            }
        }
        return newest.values().stream()
                .filter(release -> release.hasOwnerReferenceFor(uid))
                .toList();
    }

    void forget(ObjectKey application) {
        written.remove(application);
    }

    private void change(Release release, Consumer<Map<String, Release>> edit) {
        written.compute(applicationOf(release), (_, before) -> {
            Map<String, Release> own = before == null ? new HashMap<>() : new HashMap<>(before);
            edit.accept(own);
            return own.isEmpty() ? null : own;
        });
    }

    private static ObjectKey applicationOf(Release release) {
        return new ObjectKey(
                release.getMetadata().getNamespace(), release.getSpec().application());
    }

    private static String name(Release release) {
        return release.getMetadata().getName();
    }
}
