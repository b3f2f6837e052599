// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import net.statemesh.api.ApiGroup;
import org.jspecify.annotations.Nullable;

/**
 * Pins image tags to digests. A release records the digest that a tag first had, and every spec with the same
 * container, tag and {@link #PULL} annotation runs that content: after a restart, a change of settings or a rollback.
 */
public final class ImagePins {
    /**
     * Followed by a container's name, in {@code spec.annotations}. A new value resolves the tag again, and the value
     * {@code IMAGE@DIGEST} gives the result.
     */
    public static final String PULL = "pull." + ApiGroup.GROUP + "/";

    /** Nodes do not pull from this registry, so its images have no digest that another node could resolve. */
    private static final String PRELOADED = "localhost/";

    private static final Pattern WITH_DIGEST = Pattern.compile(".+@sha256:[0-9a-f]{64}");

    private ImagePins() {}

    public static boolean isPinnable(String image) {
        return !image.contains("@") && !image.startsWith(PRELOADED);
    }

    /** Returns the pinned images by container. A release that was rolled back passes nothing on. */
    public static Map<String, String> of(ApplicationSpec spec, List<Release> releases) {
        Map<String, String> pins = new TreeMap<>();
        releases.stream()
                .filter(release ->
                        release.getStatus() != null && release.getStatus().state() != ReleaseState.ROLLED_BACK)
                .sorted(Comparator.comparing(release -> release.getSpec().number()))
                .forEach(release -> release.getStatus().images().forEach((container, pinned) -> {
                    if (haveSameImage(spec, release.getSpec().template(), container)) {
                        pins.put(container, pinned);
                    }
                }));
        spec.allContainers()
                .forEach(container -> Optional.ofNullable(spec.annotations().get(PULL + container.name()))
                        .filter(value -> value.startsWith(container.image() + "@"))
                        .flatMap(value -> reported(container.image(), value))
                        .ifPresent(pinned -> pins.put(container.name(), pinned)));
        return pins;
    }

    /** Whether both specs ask for the same content in this container. */
    public static boolean haveSameImage(ApplicationSpec one, ApplicationSpec other, String container) {
        return image(one, container).equals(image(other, container))
                && Objects.equals(
                        one.annotations().get(PULL + container),
                        other.annotations().get(PULL + container));
    }

    /** Replaces the tags that have a pin. */
    public static ApplicationSpec applied(ApplicationSpec spec, Map<String, String> pins) {
        return spec.mapContainers(each -> each.withImage(pins.getOrDefault(each.name(), each.image())));
    }

    /**
     * Returns {@code REPOSITORY@DIGEST} for a tag and the image ID in a container's status. It is empty unless the ID
     * names a digest in the tag's own repository, so an imported image is not pinned, and no report can name another.
     */
    public static Optional<String> reported(String image, @Nullable String imageId) {
        return Optional.ofNullable(imageId)
                .filter(id -> isPinnable(image) && WITH_DIGEST.matcher(id).matches())
                .filter(id -> repository(id).equals(repository(image)))
                .map(id -> untagged(image) + id.substring(id.lastIndexOf('@')));
    }

    /** Returns {@code HOST/PATH}, as container runtimes complete a short name. */
    public static String repository(String image) {
        String name = untagged(image);
        String full = name.matches("([^/]*[.:][^/]*|localhost)/.*") ? name : "docker.io/" + name;
        return full.replaceFirst("^index\\.docker\\.io/", "docker.io/")
                .replaceFirst("^docker\\.io/([^/]*)$", "docker.io/library/$1");
    }

    /** Returns the digest of an image's name, or else its tag. */
    public static String version(String image) {
        return image.contains("@")
                ? image.substring(image.indexOf('@') + 1)
                : image.equals(untagged(image)) ? "latest" : image.substring(image.lastIndexOf(':') + 1);
    }

    private static String untagged(String image) {
        return image.replaceFirst("@.*$", "").replaceFirst(":[^:/]*$", "");
    }

    private static Optional<String> image(ApplicationSpec spec, String container) {
        return spec.allContainers()
                .filter(each -> each.name().equals(container))
                .map(ContainerSpec::image)
                .findFirst();
    }
}
