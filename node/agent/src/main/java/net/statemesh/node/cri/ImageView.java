// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import java.util.List;

/**
 * An image on this node. A listing of all images omits the group and the volumes.
 *
 * @param user the configured {@code USER[:GROUP]}, as names or numbers; empty if there is none
 * @param volumes the paths that the image declares with {@code VOLUME}
 */
public record ImageView(
        String id,
        List<String> tags,
        List<String> digests,
        long sizeBytes,
        String user,
        boolean pinned,
        List<String> volumes) {
    public ImageView(String id, List<String> tags, List<String> digests, long sizeBytes, String user, boolean pinned) {
        this(id, tags, digests, sizeBytes, user, pinned, List.of());
    }

    public ImageView withUser(String other) {
        return new ImageView(id, tags, digests, sizeBytes, other, pinned, volumes);
    }

    ImageView withVolumes(List<String> paths) {
        return new ImageView(id, tags, digests, sizeBytes, user, pinned, paths);
    }
}
