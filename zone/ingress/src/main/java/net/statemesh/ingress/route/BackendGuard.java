// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.List;
import java.util.Objects;
import net.statemesh.api.route.PathGuard;
import net.statemesh.api.route.PathScope;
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
record BackendGuard(CanonicalPath path, boolean exact, RequestMatch match, RouteRules rules) implements PathGuard {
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

    private static CanonicalPath canonical(String configured) {
        return CanonicalPath.ofConfigured(RoutePath.onTheWire(configured, false));
    }

    @Override
    public PathScope scope() {
        return new PathScope(path.segments(), exact);
    }

    /** Whether every path of {@code other} is one of these. */
    boolean covers(BackendGuard other) {
        return scope().covers(other.scope());
    }

    /** Equal for guards on the same paths. */
    List<Object> place() {
        return List.of(path, exact);
    }

    boolean isRefused() {
        return !rules.restrictsAccess();
    }

    BackendGuard with(RouteRules others) {
        return new BackendGuard(path, exact, match, others);
    }

    /**
     * The claim of a route with this guard in place of its own, or refused if the guard cannot be carried over.
     *
     * @param hasCertificates whether the route's host requests client certificates, which happens in the handshake
     *     and so cannot be added for one path
     */
    ApplicationRoutes.PathClaim appliedTo(HostPaths.Claimed open, boolean hasCertificates) {
        if (isRefused()
                || (rules.clientAuthority() != null && !hasCertificates)
                || !(open.isHttp() || rules.basicAuth().isEmpty())) {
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
