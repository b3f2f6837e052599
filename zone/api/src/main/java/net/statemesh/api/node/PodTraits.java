// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The properties of a pod for which an operator can refuse it.
 *
 * @param names its project, and the repository, tagged name and digest of each image. Only a project has no slash or colon.
 */
public record PodTraits(Set<String> names, Isolation isolation) {
    public static final PodTraits NONE = new PodTraits(Set.of(), Isolation.NONE);

    public static PodTraits of(Pod pod) {
        Set<String> names = new HashSet<>();
        names.add(Objects.requireNonNullElse(pod.getMetadata().getNamespace(), ""));
        Stream.of(
                        pod.getSpec().getContainers().stream().map(Container::getImage),
                        pod.getSpec().getInitContainers().stream().map(Container::getImage),
                        pod.getSpec().getEphemeralContainers().stream().map(container -> container.getImage()))
                .flatMap(images -> images)
                .filter(Objects::nonNull)
                .map(PodTraits::imageNames)
                .forEach(image -> {
                    names.addAll(image);
                    if (image.size() == 1) {
                        names.add(image.getFirst() + ":latest");
                    }
                });
        return new PodTraits(Set.copyOf(names), Isolation.of(pod));
    }

    /** Returns the full repository name, followed by the tagged name and the digest if the reference has them. */
    static List<String> imageNames(String reference) {
        int at = reference.indexOf('@');
        String name = qualified(at < 0 ? reference : reference.substring(0, at));
        List<String> names = new ArrayList<>(List.of(name));
        if (name.lastIndexOf(':') > name.lastIndexOf('/')) {
            names.addFirst(name.substring(0, name.lastIndexOf(':')));
        }
        if (at >= 0) {
            names.add(reference.substring(at + 1));
        }
        return names;
    }

    private static String qualified(String name) {
        String first = name.substring(0, Math.max(0, name.indexOf('/'))).toLowerCase(Locale.ROOT);
        boolean hasHost = first.contains(".") || first.contains(":") || first.equals("localhost");
        String path = hasHost ? name.substring(first.length() + 1) : name;
        if (hasHost && !first.equals("docker.io") && !first.endsWith(".docker.io")) {
            return first + "/" + path;
        }
        return (path.contains("/") ? "docker.io/" : "docker.io/library/") + path;
    }
}
