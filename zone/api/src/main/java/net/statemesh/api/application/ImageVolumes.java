// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the paths that an image declares with {@code VOLUME} and that no mount covers. Data written there is lost with
 * the container.
 */
public final class ImageVolumes {
    private static final int MAX_PATHS = 16;

    /** Images declare these for speed or for sockets, not to keep data. */
    private static final Pattern TEMPORARY = Pattern.compile("(/var)?/(tmp|run)(/.*)?");

    private ImageVolumes() {}

    /** Returns a warning for up to 16 declared paths that are not temporary and not at or below a mount point. */
    public static List<String> warnings(Collection<String> declared, Collection<String> mountPaths) {
        return declared.stream()
                .map(ImageVolumes::normalized)
                .filter(path -> !TEMPORARY.matcher(path).matches())
                .filter(path -> mountPaths.stream()
                        .map(ImageVolumes::normalized)
                        .noneMatch(mount -> (path + "/").startsWith(mount + "/")))
                .distinct()
                .sorted()
                .limit(MAX_PATHS)
                .map(
                        path -> "The image declares VOLUME " + path
                                + ", but no volume is mounted there. Data in that directory is lost when the container is replaced or restarted.")
                .toList();
    }

    private static String normalized(String path) {
        return ("/" + path).replaceAll("/+", "/").replaceFirst("/$", "").replaceAll("\\p{Cc}", "?");
    }
}
