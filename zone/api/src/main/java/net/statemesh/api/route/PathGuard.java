// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import java.util.Comparator;
import java.util.List;

/** The address list, the passwords and the client CA that a route puts on paths of its backend. */
public interface PathGuard {
    PathScope scope();

    RouteRules rules();

    /**
     * Returns the guards that a request for {@code place} must pass. Each kind comes from the narrowest guard that
     * covers the place and sets it, so a guard of one kind never displaces one of another.
     *
     * @param guards those of one backend; among equally narrow ones, the first counts
     * @param own the rules of the route that receives the request, which supply the remaining kinds
     */
    static RouteRules accumulate(PathScope place, List<? extends PathGuard> guards, RouteRules own) {
        return guards.stream()
                .filter(guard -> guard.scope().covers(place))
                .sorted(Comparator.comparingInt(guard -> -guard.scope().specificity()))
                .map(PathGuard::rules)
                .reduce(RouteRules.NONE, RouteRules::inheriting)
                .inheriting(own);
    }
}
