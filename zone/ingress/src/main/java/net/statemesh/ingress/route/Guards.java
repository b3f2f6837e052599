// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.rules.CanonicalPath;
import net.statemesh.ingress.rules.PlainPath;
import org.jspecify.annotations.Nullable;

/**
 * Finds requests that match one route of a host but that the backend could read as a path of another, guarded route.
 * Routing compares bytes, so {@code /ADMIN} goes to the route for {@code /}; this check then rejects it because of the
 * guard on {@code /admin}.
 *
 * <p>Everything that depends only on the routes is computed when the table is built. A plain path that does not begin
 * like a guarded one is decided without allocation.
 */
final class Guards {
    private static final byte[] INDEX = Ascii.bytes("/index");

    private final Guard[] guards;
    /** For each route, the guards on the same backend that it could reach because one of the two rewrites paths. */
    private final Map<PathRoute, List<Guard>> throughRewrites = new HashMap<>();

    private static final class Guard {
        final PathRoute route;
        /** Every plain path that can reach the guard begins with these bytes, ignoring case. */
        final byte[] start;

        final CanonicalPath atBackend;

        Guard(PathRoute route) {
            this.route = route;
            start = ("/" + String.join("/", route.canonical().page())).getBytes(StandardCharsets.UTF_8);
            atBackend = CanonicalPath.ofConfigured(route.backendPrefix());
        }

        boolean mayMatchPlain(byte[] bytes, int from, int to) {
            return (start.length == 1 && route.isExact())
                    ? to - from == 1 || startsWith(bytes, from, to, INDEX)
                    : startsWith(bytes, from, to, start);
        }

        private static boolean startsWith(byte[] bytes, int from, int to, byte[] start) {
            return to - from >= start.length && Ascii.equalsIgnoreCase(bytes, from, from + start.length, start);
        }

        /** A route with the same rules enforces the guard itself. */
        boolean isSkippedBy(PathRoute found) {
            return !found.equals(route)
                    && (route.isRefused()
                            || !Objects.equals(
                                    route.handling().rules(), found.handling().rules()));
        }
    }

    private Guards(List<PathRoute> routes) {
        guards = routes.stream().filter(PathRoute::isGuarded).map(Guard::new).toArray(Guard[]::new);
        if (routes.stream().noneMatch(PathRoute::rewrites)) {
            return;
        }
        for (PathRoute route : routes) {
            List<Guard> reachable = Stream.of(guards)
                    .filter(guard -> (route.rewrites() || guard.route.rewrites())
                            && !route.replacesWholePath()
                            && guard.isSkippedBy(route)
                            && route.mayShareBackendWith(guard.route))
                    .toList();
            if (!reachable.isEmpty()) {
                throughRewrites.put(route, reachable);
            }
        }
    }

    /** Null if no request to these routes needs the check. */
    static @Nullable Guards of(List<PathRoute> routes) {
        boolean isNeeded =
                routes.stream().anyMatch(route -> route.rewrites() || (routes.size() > 1 && route.isGuarded()));
        return isNeeded ? new Guards(routes) : null;
    }

    /**
     * Whether the path {@code bytes[from, to)}, which matched {@code found}, could reach a guarded resource without
     * passing its guard.
     */
    boolean areBypassed(PathRoute found, byte[] bytes, int from, int to, @Nullable RequestHead request) {
        boolean isPlain = PlainPath.isPlain(bytes, from, to);
        if (!isPlain && found.rewrites() && PlainPath.climbs(text(bytes, from, to))) {
            return true;
        }
        CanonicalPath path = isPlain ? null : CanonicalPath.of(text(bytes, from, to));
        for (Guard guard : guards) {
            // a more specific route is a deliberate exception from the guard, unless the path can leave it again
            if ((guard.route.specificity() < found.specificity() && (path == null || !path.unordered()))
                    || guard.route.equals(found)
                    || (isPlain && !guard.mayMatchPlain(bytes, from, to))) {
                continue;
            }
            path = path == null ? CanonicalPath.of(text(bytes, from, to)) : path;
            if (path.mayReach(guard.route.canonical(), guard.route.isExact())
                    && (path.unordered() || !guard.route.hasPathOf(found))
                    && applies(guard, request)
                    && guard.isSkippedBy(found)) {
                return true;
            }
        }
        return !throughRewrites.isEmpty() && isRewrittenIntoAGuard(found, bytes, from, to, request);
    }

    /**
     * Compares the paths that the backend sees. A guard that is mapped to the backend's root does not claim the other
     * routes to that backend.
     */
    private boolean isRewrittenIntoAGuard(
            PathRoute found, byte[] bytes, int from, int to, @Nullable RequestHead request) {
        List<Guard> reachable = throughRewrites.get(found);
        if (reachable == null) {
            return false;
        }
        int depth = CanonicalPath.ofConfigured(found.backendPrefix()).segments().size();
        CanonicalPath path = CanonicalPath.of(found.backendPrefix() + "/" + text(bytes, from + found.pathLength(), to));
        return reachable.stream()
                .anyMatch(guard -> (path.unordered()
                                || guard.atBackend.segments().size() >= Math.max(depth, 1))
                        && path.mayReach(guard.atBackend, guard.route.isExact() || guard.route.replacesWholePath())
                        && applies(guard, request));
    }

    private static boolean applies(Guard guard, @Nullable RequestHead request) {
        boolean readsQuery = !guard.route.match().query().isEmpty();
        return guard.route.fits(request, readsQuery && request != null ? Branching.parameters(request) : Map.of());
    }

    private static String text(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    }
}
