// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;

/**
 * Matches images against a key of {@code config.json} (Kubernetes, Images: Interpretation of config.json).
 *
 * @param host each dot-separated part may be a glob such as {@code *}
 * @param port empty if the key has none
 * @param path a prefix of the image's path
 */
record RegistryPattern(String host, String port, String path) {
    private static final Set<String> DEFAULT_REGISTRY_NAMES = Set.of("index.docker.io", "registry-1.docker.io");

    /** Parses a key as {@code docker login} writes it: a name, or a URL that ends in {@code /v1/} or {@code /v2/}. */
    static RegistryPattern of(String key) {
        String place = key.replaceFirst("(?i)^https?://", "").replaceFirst("/v[12](/|$)", "/");
        int slash = place.indexOf('/');
        String authority = (slash < 0 ? place : place.substring(0, slash)).toLowerCase(Locale.ROOT);
        String path = slash < 0 ? "" : place.substring(slash + 1);
        String host = host(authority);
        return new RegistryPattern(
                DEFAULT_REGISTRY_NAMES.contains(host) ? ImageName.DEFAULT_REGISTRY : host, port(authority), path);
    }

    boolean matches(ImageName image) {
        List<String> wanted = List.of(host.split("\\.", -1));
        List<String> given = List.of(host(image.registry()).split("\\.", -1));
        return port.equals(port(image.registry()))
                && wanted.size() == given.size()
                && IntStream.range(0, wanted.size()).allMatch(i -> matches(wanted.get(i), given.get(i)))
                && image.path().startsWith(path);
    }

    private static boolean matches(String pattern, String part) {
        try {
            return pattern.equals(part)
                    || FileSystems.getDefault()
                            .getPathMatcher(
                                    "glob:" + pattern.replace("[^", "[!").replace("{", "\\{"))
                            .matches(Path.of(part));
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    private static String host(String authority) {
        return authority.replaceFirst(":\\d*$", "");
    }

    /** Also handles patterns such as {@code *:5000}. */
    private static String port(String authority) {
        return authority.substring(host(authority).length()).replace(":", "");
    }
}
