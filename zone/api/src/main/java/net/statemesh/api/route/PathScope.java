// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import java.util.List;
import java.util.stream.Stream;

/** The paths that a route or a guard applies to: one path, and unless it is exact, all paths below it. */
public record PathScope(List<String> segments, boolean exact) {
    public static final PathScope ALL = new PathScope(List.of(), false);

    public static PathScope of(String path, boolean exact) {
        return new PathScope(
                Stream.of(RoutePath.onTheWire(path, exact).split("/"))
                        .filter(segment -> !segment.isEmpty())
                        .toList(),
                exact);
    }

    /** Whether every path of {@code other} is one of these. */
    public boolean covers(PathScope other) {
        return exact
                ? equals(other)
                : other.segments.size() >= segments.size()
                        && other.segments.subList(0, segments.size()).equals(segments);
    }

    /** Of two scopes that cover the same path, the narrower one has the higher value. */
    public int specificity() {
        return 2 * segments.size() + (exact ? 1 : 0);
    }
}
