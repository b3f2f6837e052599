// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.node.cri.ImageView;

/** Selects unused images to remove when the disk fills up, least recently used first. */
final class ImageCollection {
    static final double COLLECT_ABOVE = 0.85;
    static final double COLLECT_DOWN_TO = 0.80;
    /** Protects an image that was just pulled and is about to be used. */
    static final Duration LEAST_AGE = Duration.ofMinutes(2);

    private ImageCollection() {}

    /**
     * The images of a node.
     *
     * @param inUse the references and IDs of images in use, including the sandbox image
     * @param lastUsed by image ID, when it was last seen in use, or else first seen
     */
    record Inventory(List<ImageView> images, Set<String> inUse, Map<String, Instant> lastUsed) {
        boolean isUsed(ImageView image) {
            return image.pinned()
                    || Stream.of(Stream.of(image.id()), image.tags().stream(), image.digests().stream())
                            .flatMap(names -> names)
                            .anyMatch(inUse::contains);
        }
    }

    static List<ImageView> toRemove(Inventory inventory, long diskBytes, long usedBytes, Instant now) {
        if (diskBytes <= 0 || usedBytes <= COLLECT_ABOVE * diskBytes) {
            return List.of();
        }
        long excess = usedBytes - (long) (COLLECT_DOWN_TO * diskBytes);
        List<ImageView> removed = new ArrayList<>();
        List<ImageView> candidates = inventory.images().stream()
                .filter(image -> !inventory.isUsed(image))
                .filter(image -> lastUsed(inventory, image, now).isBefore(now.minus(LEAST_AGE)))
                .sorted(Comparator.comparing((ImageView image) -> lastUsed(inventory, image, now))
                        .thenComparing(ImageView::id))
                .toList();
        for (ImageView image : candidates) {
            if (excess <= 0) {
                break;
            }
            removed.add(image);
            excess -= image.sizeBytes();
        }
        return Collections.unmodifiableList(removed);
    }

    private static Instant lastUsed(Inventory inventory, ImageView image, Instant now) {
        return inventory.lastUsed().getOrDefault(image.id(), now);
    }
}
