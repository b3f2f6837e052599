// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.ingress.BackendIds;
import net.statemesh.api.route.Precedence;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RouteClaim;
import net.statemesh.api.route.RoutePath;
import net.statemesh.api.route.RouteRules;

/** Decides which of the competing claims to a host become its routes. Pure. */
final class HostPaths {
    private HostPaths() {}

    /** A path together with the object that asked for it. */
    record Claimed(ApplicationRoutes by, ApplicationRoutes.PathClaim claim) {
        Handling handling() {
            return Objects.requireNonNullElse(claim.handling(), Handling.PLAIN);
        }

        Precedence precedence() {
            return handling().precedence();
        }

        RouteRules rules() {
            return Objects.requireNonNullElse(handling().rules(), RouteRules.NONE);
        }

        /**
         * Its {@link BackendIds}. A UDP port is not the TCP port with the same number, and only its own entrypoint
         * leads to it.
         */
        List<String> backends() {
            if (by.isIngress() || handling().protocol() == Entrypoint.Protocol.UDP) {
                return claim.backends();
            }
            // during a rollout, old replicas may listen on another port
            return Stream.concat(
                            Stream.of(claim.port()), claim.endpoints().stream().map(Endpoint::port))
                    .distinct()
                    .map(port ->
                            BackendIds.ofApplication(Objects.requireNonNullElse(by.aliasOf(), by.application()), port))
                    .toList();
        }

        boolean inheritsGuards() {
            return handling().refused() == null && rules().inheritsGuards();
        }

        boolean passesOnGuard() {
            return precedence().restricts() && rules().redirect() == null;
        }

        boolean isHttp() {
            return handling().protocol() == Entrypoint.Protocol.HTTP;
        }

        private RouteClaim routeClaim() {
            return RouteClaim.of(
                    isHttp(),
                    claim.path(),
                    claim.exact(),
                    Handling.branchingOf(claim.handling()).match(),
                    precedence());
        }
    }

    /**
     * The project of the first claimant owns the host. Within that project, {@link RouteClaim#served} decides each path.
     * A refused subtree removes the open routes below it.
     * A custom domain also gets every route of the host that it mirrors, so that it has the same guards.
     *
     * @param claimants gives those of a host in the order of {@link ApplicationRoutes#OLDEST_FIRST}; at least one
     *     for {@code host}
     */
    static List<Claimed> of(String host, Function<String, Collection<ApplicationRoutes>> claimants) {
        List<Claimed> all = new ArrayList<>(claimed(host, claimants.apply(host)));
        ApplicationRoutes first = all.getFirst().by();
        if (first.mirrorOf() != null) {
            claimed(first.mirrorOf(), claimants.apply(first.mirrorOf())).stream()
                    .filter(each -> each.by().project().equals(first.project()))
                    .forEach(each -> all.add(new Claimed(each.by(), each.claim().on(host))));
            all.sort(Comparator.comparing(each -> each.by().isIngress()));
        }
        List<Claimed> served = RouteClaim.served(all, Claimed::routeClaim);
        if (!served.getFirst().isHttp()) {
            return served;
        }
        List<String> closed = all.stream()
                .filter(each -> each.handling().refused() == Refused.Extent.SUBTREE)
                .map(each -> each.claim().path())
                .toList();
        return served.stream()
                .filter(each -> each.precedence().restricts()
                        || closed.stream()
                                .noneMatch(prefix ->
                                        RoutePath.isWithin(each.claim().path(), prefix)))
                .toList();
    }

    private static List<Claimed> claimed(String host, Collection<ApplicationRoutes> claimants) {
        String owner = claimants.isEmpty() ? "" : claimants.iterator().next().project();
        return claimants.stream()
                .filter(claimant -> claimant.project().equals(owner))
                .flatMap(claimant -> claimant.paths().stream()
                        .filter(claim -> claim.host().equals(host))
                        .map(claim -> new Claimed(claimant, claim)))
                .toList();
    }
}
