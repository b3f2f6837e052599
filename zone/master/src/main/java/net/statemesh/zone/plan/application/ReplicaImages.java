// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.ImagePins;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.machine.Json;

/**
 * Decides which content an application's replicas run. The master never contacts a registry, because customers choose
 * its address. It takes a tag's digest from the first ready replica on a node that the administrator vouches for: any
 * other node could choose what all later replicas run.
 */
record ReplicaImages(Observation seen, ApplicationSpec spec, String revision) {
    /** Returns the pinned images by container: those that releases have, and those that replicas report now. */
    Map<String, String> pins() {
        Map<String, String> pins = new TreeMap<>(ImagePins.of(spec, seen.releases()));
        spec.allContainers()
                .filter(container -> ImagePins.isPinnable(container.image()) && !pins.containsKey(container.name()))
                .forEach(container -> reported(container).ifPresent(pinned -> pins.put(container.name(), pinned)));
        return pins;
    }

    /** Gives a new replica its pinned images, and tells its node what to do about the others. */
    Pod applyTo(Pod pod) {
        // The master chooses the images of the applications that belong to another resource.
        if (!seen.application().getMetadata().getOwnerReferences().isEmpty()) {
            return pod;
        }
        Map<String, String> pins = pins();
        Map<String, String> unpinned = new TreeMap<>();
        Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .forEach(container -> {
                    container.setImage(pins.getOrDefault(container.getName(), container.getImage()));
                    if (ImagePins.isPinnable(container.getImage())) {
                        unpinned.put(container.getName(), container.getImage());
                        if (spec.annotations().containsKey(ImagePins.PULL + container.getName())) {
                            container.setImagePullPolicy("Always");
                        }
                    }
                });
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        if (!unpinned.isEmpty()) {
            annotations.put(Annotations.UNPINNED, Json.text(unpinned));
        }
        if (spec.allContainers().anyMatch(this::isNew)) {
            annotations.put(ImageVolumes.COVERED, String.join("\n", ImageVolumes.covered(spec)));
        }
        return pod;
    }

    private boolean isNew(ContainerSpec container) {
        return seen.releases().stream()
                .filter(ReleaseHistory::served)
                .noneMatch(release ->
                        ImagePins.haveSameImage(spec, release.getSpec().template(), container.name()));
    }

    private Optional<String> reported(ContainerSpec container) {
        return seen.pods().stream()
                .filter(this::isWitness)
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .flatMap(Diagnosis::statuses)
                .filter(status -> container.name().equals(status.getName()))
                .flatMap(status -> ImagePins.reported(container.image(), status.getImageID()).stream())
                .findFirst();
    }

    private boolean isWitness(Pod pod) {
        return revision.equals(pod.getMetadata().getLabels().get(Labels.REVISION))
                && !pod.isMarkedForDeletion()
                && StatusConditions.isReady(pod)
                && pod.getSpec().getNodeName() != null
                && seen.isVouched().test(pod.getSpec().getNodeName());
    }
}
