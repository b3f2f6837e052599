// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.List;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RoutePath;
import net.statemesh.ingress.route.ApplicationRoutes.PathClaim;

/**
 * The paths that the master has closed on an application's hosts, because it could not store the Ingress that would
 * guard them.
 */
final class ClosedClaims {
    private ClosedClaims() {}

    /** Returns a refused claim for each closed path on each HTTP host among {@code entrypoints}. */
    static List<PathClaim> of(Application application, List<PathClaim> entrypoints) {
        return IngressRules.branchesOrRefusal(application).stream()
                .flatMap(branch -> entrypoints.stream()
                        .filter(claim ->
                                claim.handling() == null || claim.handling().protocol() == Entrypoint.Protocol.HTTP)
                        .map(claim -> closed(claim, branch)))
                .distinct()
                .toList();
    }

    private static PathClaim closed(PathClaim entrypoint, Branch branch) {
        RoutePath place = RoutePath.ofLiteral(branch.path(), branch.exact(), true);
        Refused refused = place.refused() == null ? branch.refused() : place.refused();
        Handling handling = Handling.refusing(
                Entrypoint.Protocol.HTTP,
                refused == null ? Refused.Extent.PATH : refused.extent(),
                new Branching(branch.match(), List.of(), false));
        return new PathClaim(
                entrypoint.host(),
                place.path(),
                place.exact(),
                entrypoint.port(),
                entrypoint.balancing(),
                List.of(),
                null,
                handling);
    }
}
