// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.node.cri.ImageView;

/**
 * Decides whether a pod may use an image in the node's cache without asking the zone's registry. The cache is shared by
 * all projects, and the runtime finds an image by its ID, or by any prefix of its ID, as well as by its name. Pure.
 *
 * @param registry host and port of the zone's registry; empty if there is none
 */
record ImageOwnership(String registry) {
    boolean isInZoneRegistry(String reference) {
        return ImageName.of(reference).registry().equals(registry);
    }

    /** Whether the reference names a repository that a pod of this namespace can pull only with a role binding. */
    boolean isOfAnotherProject(String reference, String namespace) {
        return isInZoneRegistry(reference)
                && !new ImageRepository(ImageName.of(reference).path()).isOpenTo(namespace);
    }

    /** Checks {@code cached}, which is what the runtime found for {@code reference}. */
    boolean allows(String namespace, String reference, ImageView cached) {
        if (isInZoneRegistry(reference)) {
            return !isOfAnotherProject(reference, namespace);
        }
        List<String> names =
                Stream.concat(cached.tags().stream(), cached.digests().stream()).toList();
        // A project that copies a public image into its repository must not take the public name away from others.
        return names.stream().noneMatch(name -> isOfAnotherProject(name, namespace))
                || names.stream()
                        .anyMatch(name -> isInZoneRegistry(name)
                                ? !isOfAnotherProject(name, namespace)
                                        && cached.id().replace("sha256:", "").equals(reference.replace("sha256:", ""))
                                : ImageName.of(name).equals(ImageName.of(reference)));
    }
}
