// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.Precedence;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RouteClaim;
import net.statemesh.api.route.RoutePath;
import net.statemesh.api.route.RouteRules;
import org.jspecify.annotations.Nullable;

/** How an entrypoint competes for its path, also if it is invalid. Routers see a spec before the master has validated it. */
public final class EntrypointClaims {
    private EntrypointClaims() {}

    public static RouteClaim of(Entrypoint entrypoint) {
        RoutePath place = entrypoint.routePath();
        return RouteClaim.of(
                entrypoint.speaks() == Entrypoint.Protocol.HTTP,
                place.path(),
                place.exact(),
                RequestMatch.ANY,
                Precedence.of(entrypoint.rules(), refusedExtent(entrypoint)));
    }

    /** Returns what routers close instead of serving the entrypoint, or null. Any invalid rule may be a guard. */
    public static Refused.@Nullable Extent refusedExtent(Entrypoint entrypoint) {
        Refused pattern = entrypoint.routePath().refused();
        if (pattern != null) {
            return pattern.extent();
        }
        RouteRules rules = entrypoint.rules();
        boolean isValid = rules == null
                || RuleValidation.check("rules", rules, entrypoint.speaks()).isEmpty();
        return isValid ? null : Refused.Extent.PATH;
    }
}
