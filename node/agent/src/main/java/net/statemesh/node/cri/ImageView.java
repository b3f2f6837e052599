// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import java.util.List;

/**
 * An image on this node.
 *
 * @param user of the image's configuration, {@code USER[:GROUP]}, both names or numbers; empty when it has none
 * @param volumes paths that the image declares with {@code VOLUME}; empty in a listing of all images
 */
public record ImageView(
        String id,
        List<String> tags,
        List<String> digests,
        long sizeBytes,
        String user,
        boolean pinned,
        List<String> volumes) {
    /** An image that declares no volumes. */
    public ImageView(String id, List<String> tags, List<String> digests, long sizeBytes, String user, boolean pinned) {
        this(id, tags, digests, sizeBytes, user, pinned, List.of());
    }

    /** The same image with another default user. */
    public ImageView withUser(String other) {
        return new ImageView(id, tags, digests, sizeBytes, other, pinned, volumes);
    }

    ImageView withVolumes(List<String> paths) {
        return new ImageView(id, tags, digests, sizeBytes, user, pinned, paths);
    }
}
