// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;

/**
 * Finds the paths that an image declares with {@code VOLUME} and that no mount covers. Data written there would be lost
 * with the container, so a node does not start an image that is new to its application until they are covered.
 */
public final class ImageVolumes {
    /** In {@code spec.annotations}: paths, separated by commas, that show the image's files and keep no data. */
    public static final String DISPOSABLE = ApiGroup.GROUP + "/disposable-paths";

    /** The master's annotation of a pod whose images the node must check. It has the {@link #covered} paths as lines. */
    public static final String COVERED = ApiGroup.GROUP + "/covered-paths";

    private static final int MAX_PATHS = 16;
    /** Images declare these for speed or for sockets, not to keep data. */
    private static final Pattern TEMPORARY = Pattern.compile("(/var)?/(tmp|run)(/.*)?");

    private static final String START = "the image declares VOLUME ";
    private static final String END = ", where data would be lost with the replica";
    private static final Pattern REFUSAL = Pattern.compile(START + "(/.*?)" + END);

    private ImageVolumes() {}

    /** The paths for which the spec decides what happens to the data. */
    public static List<String> covered(ApplicationSpec spec) {
        return Stream.of(
                        spec.volumes().stream().map(Mounts.Volume::path),
                        spec.shared().stream().map(Mounts.Shared::path),
                        spec.scratch().stream().map(Mounts.Scratch::path),
                        spec.secrets().stream().map(Mounts.Secret::path),
                        spec.files().stream().map(file -> file.live() ? file.folder() : file.path()),
                        disposable(spec).stream())
                .flatMap(paths -> paths)
                .toList();
    }

    public static List<String> disposable(ApplicationSpec spec) {
        return Stream.of(spec.annotations().getOrDefault(DISPOSABLE, "").split(",", -1))
                .map(String::strip)
                .filter(path -> !path.isEmpty())
                .toList();
    }

    /** Returns up to 16 declared paths that are not temporary and not at or below a covered one. */
    public static List<String> uncovered(Collection<String> declared, Collection<String> covered) {
        return declared.stream()
                .map(ImageVolumes::normalized)
                .filter(path -> !path.isEmpty() && !TEMPORARY.matcher(path).matches())
                .filter(path -> covered.stream()
                        .map(ImageVolumes::normalized)
                        .noneMatch(mount -> (path + "/").startsWith(mount + "/")))
                .distinct()
                .sorted()
                .limit(MAX_PATHS)
                .toList();
    }

    /** Returns why a node must not start an image in the pod with these annotations, if there is a reason. */
    public static Optional<String> refusal(Map<String, String> podAnnotations, Supplier<List<String>> declared) {
        return Optional.ofNullable(podAnnotations.get(COVERED))
                .map(covered -> uncovered(declared.get(), covered.lines().toList()))
                .filter(paths -> !paths.isEmpty())
                .map(ImageVolumes::sentence);
    }

    public static String sentence(List<String> paths) {
        return START + String.join(", ", paths) + END;
    }

    /** Returns the paths of a {@link #sentence} within the text, or none. */
    public static List<String> pathsIn(String text) {
        Matcher found = REFUSAL.matcher(text);
        return found.find() ? List.of(found.group(1).split(", (?=/)", -1)) : List.of();
    }

    private static String normalized(String path) {
        return ("/" + path).replaceAll("/+", "/").replaceFirst("/$", "").replaceAll("\\p{Cc}", "?");
    }
}
