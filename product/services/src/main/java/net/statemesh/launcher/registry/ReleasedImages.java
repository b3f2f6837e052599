// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Images whose release was deleted and that are not collected yet. A pod that is still terminating names its image for a while after the
 * release is gone, so an image that is still needed is kept here and tried again. Pure.
 */
final class ReleasedImages {
    /** An image that is still needed after this time is left to the hourly pass. */
    static final Duration RETRY_LIMIT = Duration.ofMinutes(5);

    private final Map<String, Instant> since = new HashMap<>();

    void add(Collection<String> images, Instant now) {
        images.forEach(image -> since.put(image, now));
    }

    boolean isEmpty() {
        return since.isEmpty();
    }

    /** Those that can be collected now. */
    Set<String> unneeded(Set<String> needed) {
        return since.keySet().stream().filter(image -> !needed.contains(image)).collect(Collectors.toSet());
    }

    /** Forgets the collected images, and those that have waited too long. */
    void collected(Set<String> images, Instant now) {
        since.keySet().removeAll(images);
        since.values().removeIf(added -> added.plus(RETRY_LIMIT).isBefore(now));
    }
}
