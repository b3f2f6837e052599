// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import net.statemesh.api.Annotations;
import net.statemesh.api.application.ImagePins;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.ContainerView;

/**
 * Makes a replica's container restart with the content that it first ran. The replica was created before its release
 * pinned the tag, and changing its image afterwards would restart it.
 */
public final class FirstImages {
    private FirstImages() {}

    /** Returns the name to pull in place of {@code image}, which is the same unless a container has run that tag. */
    public static String of(
            String image, Map<String, String> podAnnotations, Supplier<List<ContainerView>> containers) {
        List<String> names = Json.treeOrMissing(podAnnotations.getOrDefault(Annotations.UNPINNED, "{}"))
                .propertyStream()
                // A kubelet adds the default tag.
                .filter(entry -> image.equals(entry.getValue().asText())
                        || image.equals(entry.getValue().asText() + ":latest"))
                .map(Map.Entry::getKey)
                .toList();
        return names.isEmpty()
                ? image
                : containers.get().stream()
                        .filter(container -> names.contains(container.name()))
                        .flatMap(container -> ImagePins.reported(image, container.imageRef()).stream())
                        .findFirst()
                        .orElse(image);
    }
}
