// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RoutePath;
import net.statemesh.api.route.RouteRules;
import net.statemesh.ingress.rules.CanonicalPath;

/**
 * The paths of a backend that one route leads to, and the guard that the route puts on them. It does not depend on the
 * host or the replicas.
 *
 * @param path as the backend sees it, after rewrites
 * @param rules only the address list, passwords and client CA; none if the guarding route is refused, which closes
 *     the routes that inherit from it
 */
record BackendGuard(CanonicalPath path, boolean exact, RequestMatch match, RouteRules rules) {
    /**
     * Among guards on the same path, one that can be inherited comes first. The text decides the rest, so that all
     * routers agree.
     */
    static final Comparator<BackendGuard> MOST_SPECIFIC_FIRST = Comparator.comparingInt(BackendGuard::specificity)
            .thenComparing(BackendGuard::isPortable)
            .reversed()
            .thenComparing(guard -> guard.rules.toString());

    static BackendGuard of(HostPaths.Claimed route) {
        RouteRules guard = RouteRules.NONE.withGuardOf(route.rules());
        if (!route.isHttp()) {
            return new BackendGuard(CanonicalPath.ofConfigured(""), false, RequestMatch.ANY, guard);
        }
        Branching branching = Handling.branchingOf(route.handling());
        String rewritten = route.rules().rewritePath();
        return new BackendGuard(
                canonical(Objects.requireNonNullElse(rewritten, route.claim().path())),
                route.claim().exact() || (rewritten != null && branching.wholePath()),
                branching.match(),
                guard);
    }

    static CanonicalPath canonical(String configured) {
        return CanonicalPath.ofConfigured(RoutePath.onTheWire(configured, false));
    }

    int specificity() {
        return 2 * path.segments().size() + (exact ? 1 : 0);
    }

    /** Whether every path of {@code other} is one of these. */
    boolean covers(BackendGuard other) {
        return exact ? other.exact && path.equals(other.path) : isWithin(other.path, path);
    }

    static boolean isWithin(CanonicalPath inner, CanonicalPath outer) {
        List<String> prefix = outer.segments();
        return inner.segments().size() >= prefix.size()
                && inner.segments().subList(0, prefix.size()).equals(prefix);
    }

    /**
     * A client certificate is requested in the handshake of a whole host, so another host cannot ask for it on one
     * path.
     */
    boolean isPortable() {
        return rules.restrictsAccess() && rules.clientAuthority() == null;
    }

    /** The claim of an open route with this guard added, or refused if the guard cannot be carried over. */
    ApplicationRoutes.PathClaim appliedTo(HostPaths.Claimed open) {
        if (!isPortable() || !(open.isHttp() || rules.basicAuth().isEmpty())) {
            return closed(open);
        }
        Handling own = open.handling();
        return open.claim()
                .with(new Handling(
                        own.protocol(),
                        own.proxyProtocol(),
                        open.rules().withGuardOf(rules),
                        own.canary(),
                        own.canaryPercent(),
                        own.branching()));
    }

    static ApplicationRoutes.PathClaim closed(HostPaths.Claimed open) {
        Handling own = open.handling();
        return open.claim().with(Handling.refusing(own.protocol(), Refused.Extent.PATH, own.branching()));
    }
}
