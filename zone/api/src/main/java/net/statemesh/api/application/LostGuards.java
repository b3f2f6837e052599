// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.route.PathGuard;
import net.statemesh.api.route.PathScope;
import net.statemesh.api.route.RouteRules;

/**
 * Finds the paths that lose a guard when entrypoints change, and so admit more clients. A guard is a rule that requires
 * a password, a client certificate or an allowed address. A deploy needs an explicit request for that, and a rollback
 * never does it.
 */
public final class LostGuards {
    /** The names of the rules that are guards. */
    static final List<String> RULES = List.of("allowFrom", "basicAuth", "clientAuthority");

    private LostGuards() {}

    /** Returns the paths or ports that have a kind of guard in {@code before}, and that {@code after} serves without it. */
    public static List<String> between(List<Entrypoint> before, List<Entrypoint> after) {
        return places(before, after)
                .filter(place -> serving(after, place)
                        .filter(route -> isLost(before, after, route, place))
                        .isPresent())
                .map(LostGuards::describe)
                .distinct()
                .toList();
    }

    /** The entrypoints, and each guarded path on the other hosts, which may have inherited its guard. */
    private static Stream<Entrypoint> places(List<Entrypoint> before, List<Entrypoint> after) {
        Stream<Entrypoint> onOtherHosts = before.stream()
                .filter(guarded -> isGuarded(guarded) && isHttp(guarded))
                .flatMap(guarded -> after.stream()
                        .filter(LostGuards::isHttp)
                        .map(route -> new Entrypoint(route.host(), guarded.path(), guarded.pathType(), route.port())));
        return Stream.concat(Stream.concat(before.stream(), after.stream()), onOtherHosts.distinct());
    }

    /** A place that was not served before must have the guards that its port had on other hosts. */
    private static boolean isLost(List<Entrypoint> before, List<Entrypoint> after, Entrypoint route, Entrypoint place) {
        RouteRules now = guards(after, route, place);
        return !now.inheriting(guards(before, serving(before, place).orElseGet(() -> route.withRules(null)), place))
                .equals(now);
    }

    /** Returns the guards that requests for {@code place} must pass when {@code route} receives them. */
    private static RouteRules guards(List<Entrypoint> entrypoints, Entrypoint route, Entrypoint place) {
        RouteRules own = Objects.requireNonNullElse(route.rules(), RouteRules.NONE);
        boolean inherits = isHttp(route) && !Boolean.TRUE.equals(own.publicAccess());
        List<Guard> onPort = entrypoints.stream()
                .filter(other -> inherits && isHttp(other) && other.port().equals(route.port()))
                .map(other -> new Guard(scope(other), Objects.requireNonNullElse(other.rules(), RouteRules.NONE)))
                .toList();
        return PathGuard.accumulate(scope(place), onPort, own);
    }

    private record Guard(PathScope scope, RouteRules rules) implements PathGuard {}

    private static PathScope scope(Entrypoint entrypoint) {
        return isHttp(entrypoint)
                ? PathScope.of(entrypoint.path(), entrypoint.pathType() == Entrypoint.PathType.EXACT)
                : PathScope.ALL;
    }

    /**
     * Returns the entrypoint that receives the traffic of {@code place}: one at the same path, or else the longest
     * enclosing prefix. An exact path never serves all of a prefix.
     */
    static Optional<Entrypoint> serving(List<Entrypoint> entrypoints, Entrypoint place) {
        return entrypoints.stream()
                .filter(each -> each.collidesWith(place) || encloses(each, place))
                .max(Comparator.<Entrypoint, Boolean>comparing(place::collidesWith)
                        .thenComparingInt(each -> each.path().length()));
    }

    private static boolean encloses(Entrypoint outer, Entrypoint inner) {
        return isHttp(outer)
                && isHttp(inner)
                && outer.pathType() == Entrypoint.PathType.PREFIX
                && Objects.equals(outer.host(), inner.host())
                && scope(outer).covers(scope(inner));
    }

    private static boolean isHttp(Entrypoint entrypoint) {
        return entrypoint.speaks() == Entrypoint.Protocol.HTTP;
    }

    static boolean isGuarded(Entrypoint entrypoint) {
        return entrypoint.rules() != null && entrypoint.rules().restrictsAccess();
    }

    private static String describe(Entrypoint place) {
        return isHttp(place)
                ? Objects.requireNonNullElse(place.host(), "") + place.path()
                : place.speaks().word() + " port " + place.port();
    }
}
