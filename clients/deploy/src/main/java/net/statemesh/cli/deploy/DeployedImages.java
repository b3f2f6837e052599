// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.ImagePins;
import net.statemesh.api.application.Release;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.images.ImageSummary;

/**
 * Adapts specs to their images: a tag that has moved gets its new content, and a {@code VOLUME} gets a volume. One
 * thread uses an instance, for one deploy.
 */
final class DeployedImages {
    private final Applications applications;
    private final DeployListener listener;
    private final ImageLookup registries;
    private final Map<String, List<String>> built = new HashMap<>();
    private final Set<String> shown = new HashSet<>();
    private final String startedAt = Instant.now().toString();

    DeployedImages(DeployContext context) {
        this.applications = context.applications();
        this.listener = context.listener();
        this.registries = new ImageLookup(applications, context.builder().runsOnUsersMachine());
    }

    void know(String image, List<String> volumes) {
        built.put(image, volumes);
    }

    /** For a request that names the first container's image. It pulls the tag again unless that is known to be the same. */
    ApplicationSpec withNamedTag(Optional<JsonNode> before, ApplicationSpec spec) {
        return withTags(before, spec, spec.containers().subList(0, 1), true);
    }

    /** For a file, which names all images whether or not they are meant to change. It follows tags that have moved. */
    ApplicationSpec withMovedTags(Optional<JsonNode> before, ApplicationSpec spec) {
        Map<String, String> annotations = new TreeMap<>(spec.annotations());
        before.map(Statuses::spec).stream()
                .flatMap(live -> live.annotations().entrySet().stream())
                .filter(entry -> entry.getKey().startsWith(ImagePins.PULL))
                .forEach(entry -> annotations.putIfAbsent(entry.getKey(), entry.getValue()));
        return withTags(
                before,
                spec.toBuilder().annotations(annotations).build(),
                spec.allContainers().toList(),
                false);
    }

    ApplicationSpec withVolumes(String name, Optional<JsonNode> before, ApplicationSpec spec) {
        return withVolumes(name, spec, declared(before, spec));
    }

    ApplicationSpec withVolumes(String name, ApplicationSpec spec, List<String> declared) {
        ApplicationSpec changed = DeclaredVolumes.added(name, spec, declared);
        changed.volumes().stream()
                .skip(spec.volumes().size())
                .forEach(volume ->
                        show(name + ": the image declares VOLUME " + volume.path() + ", which gets a volume of "
                                + DeclaredVolumes.SIZE + " that starts without the image's files"));
        return changed;
    }

    /** The volumes of the images that the spec introduces, as far as they are known before a node has pulled them. */
    List<String> declared(Optional<JsonNode> before, ApplicationSpec spec) {
        Optional<ApplicationSpec> live = before.map(Statuses::spec);
        return spec.allContainers()
                .filter(container -> !spec.stopped()
                        && live.filter(old -> ImagePins.haveSameImage(spec, old, container.name()))
                                .isEmpty())
                .flatMap(container -> Optional.ofNullable(built.get(container.image()))
                        .or(() -> registries.inZone(container.image()).map(ImageSummary::volumes))
                        .stream())
                .flatMap(List::stream)
                .toList();
    }

    private ApplicationSpec withTags(
            Optional<JsonNode> before, ApplicationSpec spec, List<ContainerSpec> named, boolean pullsIfUnknown) {
        if (before.isEmpty() || named.stream().map(ContainerSpec::image).noneMatch(ImagePins::isPinnable)) {
            return spec;
        }
        Map<String, String> pins = ImagePins.of(spec, releases(ApplicationView.of(before.get())));
        Map<String, String> annotations = new TreeMap<>(spec.annotations());
        for (ContainerSpec container : named) {
            String pinned = pins.get(container.name());
            if (pinned == null) {
                continue;
            }
            Optional<String> digest = registries
                    .anywhere(container.image(), spec.imagePullSecrets())
                    .map(found -> found.digest().value());
            if (digest.isEmpty() && !pullsIfUnknown) {
                show(container.image() + " keeps its content, because its registry cannot be asked from here."
                        + " To pull the tag again, deploy that image by itself");
            } else if (!digest.equals(Optional.of(ImagePins.version(pinned)))) {
                annotations.put(
                        ImagePins.PULL + container.name(),
                        digest.map(found -> container.image() + "@" + found).orElse(startedAt));
            }
        }
        return spec.toBuilder().annotations(annotations).build();
    }

    private List<Release> releases(ApplicationView application) {
        return ClientErrors.unlessForbidden(
                () -> new SelfReviews(applications.api())
                        .releases(applications.project(), application.id()).stream()
                                .map(release -> Statuses.bind(release, Release.class))
                                .toList(),
                List.of());
    }

    private void show(String note) {
        if (shown.add(note)) {
            listener.progress("  ! " + note);
        }
    }
}
