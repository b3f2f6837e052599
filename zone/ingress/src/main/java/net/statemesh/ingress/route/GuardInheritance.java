// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.route.PathGuard;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RouteRules;

/**
 * Decides which guards the routes of one host inherit. Pure.
 */
final class GuardInheritance {
    private record Neighbor(HostPaths.Claimed route, BackendGuard guard) {}

    /** The host's guarded routes, by {@link BackendGuard#place}. */
    private final Map<List<Object>, List<Neighbor>> neighbors;

    GuardInheritance(List<HostPaths.Claimed> host) {
        neighbors = host.stream()
                .filter(HostPaths.Claimed::passesOnGuard)
                .map(route -> new Neighbor(route, BackendGuard.of(route)))
                .collect(Collectors.groupingBy(neighbor -> neighbor.guard().place()));
    }

    /**
     * Returns everything that a request through {@code route} needs for each guarded path of its backend, most specific
     * first. The list is empty if the route's own rules say it all.
     *
     * @param onBackend the guards of all routes to that backend
     */
    List<BackendGuard> of(HostPaths.Claimed route, List<BackendGuard> onBackend) {
        if (onBackend.isEmpty() || !route.inheritsGuards()) {
            return List.of();
        }
        BackendGuard own = BackendGuard.of(route);
        Set<List<Object>> valid = onBackend.stream()
                .filter(guard -> !guard.isRefused())
                .map(BackendGuard::place)
                .collect(Collectors.toSet());
        // A valid guard replaces a refused one on the same path, as it does within a host.
        Stream<BackendGuard> others = onBackend.stream()
                .filter(guard -> !(guard.isRefused() && valid.contains(guard.place())))
                .filter(guard -> neighbors.getOrDefault(guard.place(), List.of()).stream()
                        .noneMatch(neighbor -> takesOver(neighbor, guard, route, own)));
        // On the same path, the route's own guard comes first. The text decides the rest, so that all routers agree.
        List<BackendGuard> applicable = Stream.concat(Stream.of(own).filter(_ -> route.passesOnGuard()), others)
                .distinct()
                .sorted(Comparator.<BackendGuard>comparingInt(
                                guard -> guard.scope().specificity())
                        .thenComparing(own::equals)
                        .reversed()
                        .thenComparing(guard -> guard.rules().toString()))
                .toList();
        List<BackendGuard> accumulated = applicable.stream()
                .map(guard -> guard.with(accumulate(guard, applicable, own.rules())))
                .toList();
        return accumulated.stream()
                        .allMatch(guard -> !guard.isRefused() && guard.rules().equals(own.rules()))
                ? List.of()
                : accumulated;
    }

    /** A refused guard may be of any kind, so it closes all that it covers. */
    private static RouteRules accumulate(BackendGuard guard, List<BackendGuard> mostSpecificFirst, RouteRules own) {
        return mostSpecificFirst.stream().anyMatch(outer -> outer.isRefused() && outer.covers(guard))
                ? RouteRules.NONE
                : PathGuard.accumulate(guard.scope(), mostSpecificFirst, own);
    }

    /**
     * Whether the requests for the guard's paths go to the neighbor instead of {@code route}. {@link Guards} rejects
     * their other spellings, except between routes with the same rules.
     */
    private static boolean takesOver(Neighbor neighbor, BackendGuard guard, HostPaths.Claimed route, BackendGuard own) {
        BackendGuard theirs = neighbor.guard();
        boolean isUnconditional = theirs.match().equals(RequestMatch.ANY);
        boolean enclosesRoute = theirs.covers(own) && (isUnconditional || !own.covers(theirs));
        return !enclosesRoute
                && (isUnconditional || theirs.match().equals(guard.match()))
                && (theirs.equals(guard) || !neighbor.route().rules().equals(route.rules()))
                && neighbor.route().rules().rewritePath() == null
                && route.rules().rewritePath() == null
                && !Collections.disjoint(neighbor.route().backends(), route.backends());
    }
}
