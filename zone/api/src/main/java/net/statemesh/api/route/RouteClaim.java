// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What a route competes with for the requests of one host. The master and the routers both decide with
 * {@link #served}, so that an application's status agrees with where the requests go.
 *
 * @param place equal for routes that match the same requests
 */
public record RouteClaim(boolean isHttp, List<Object> place, Precedence precedence) {
    public static RouteClaim of(boolean isHttp, String path, boolean exact, RequestMatch match, Precedence precedence) {
        return new RouteClaim(
                isHttp, List.of(exact, path.isEmpty(), RoutePath.onTheWire(path, exact), match), precedence);
    }

    /** Whether one host cannot serve both. */
    public boolean conflictsWith(RouteClaim other) {
        return !isHttp || !other.isHttp || place.equals(other.place);
    }

    /**
     * Returns the routes that get requests. The oldest one decides the host's protocol, and is the only one if that is
     * not HTTP. {@link Precedence} and then age decide each path, so that a conflict keeps the guard.
     *
     * @param oldestFirst the routes of one project on one host; at least one
     */
    public static <T> List<T> served(List<T> oldestFirst, Function<T, RouteClaim> claim) {
        if (!claim.apply(oldestFirst.getFirst()).isHttp) {
            return List.of(oldestFirst.getFirst());
        }
        Comparator<T> strength = Comparator.comparing(claim.andThen(RouteClaim::precedence));
        Map<List<Object>, T> places = new LinkedHashMap<>();
        for (T route : oldestFirst) {
            RouteClaim wanted = claim.apply(route);
            if (wanted.isHttp) {
                places.merge(wanted.place, route, (older, newer) -> strength.compare(newer, older) > 0 ? newer : older);
            }
        }
        return List.copyOf(places.values());
    }
}
