// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.node.cri.ImageView;

/**
 * Decides whether a pod may use an image in the node's cache without asking a registry. The cache is shared by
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

    /**
     * Whether the names of {@code cached}, which is what the runtime found for {@code reference}, open it to a project.
     */
    boolean allows(String namespace, String reference, ImageView cached) {
        if (isInZoneRegistry(reference)) {
            return !isOfAnotherProject(reference, namespace);
        }
        boolean isId = cached.id().replace("sha256:", "").equals(reference.replace("sha256:", ""));
        return isPreloaded(cached)
                || (isId
                        && names(cached)
                                .anyMatch(name -> isInZoneRegistry(name) && !isOfAnotherProject(name, namespace)));
    }

    /** Whether the image can have come into the cache from another repository than this one. */
    static boolean hasOtherSource(ImageView cached, String repository) {
        return names(cached).map(VerifiedImages::repositoryOf).anyMatch(Predicate.not(repository::equals));
    }

    /**
     * Whether the node's operator has imported the image. A pull also records the digest under the repository's name,
     * and an import does not.
     */
    private boolean isPreloaded(ImageView cached) {
        Set<String> pulledFrom =
                cached.digests().stream().map(VerifiedImages::repositoryOf).collect(Collectors.toSet());
        return pulledFrom.isEmpty()
                || cached.tags().stream()
                        .anyMatch(tag -> ImageName.of(tag).registry().equals("localhost")
                                || !(isInZoneRegistry(tag) || pulledFrom.contains(VerifiedImages.repositoryOf(tag))));
    }

    private static Stream<String> names(ImageView image) {
        return Stream.concat(image.tags().stream(), image.digests().stream());
    }
}
