// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.ingress;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.ingress.BackendIds;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.api.route.PathScope;
import net.statemesh.api.route.Precedence;
import net.statemesh.api.route.RouteRules;
import org.jspecify.annotations.Nullable;

/**
 * Builds warnings about the guards (access rules, such as passwords) that an Ingress inherits from other routes to the
 * same backend, or passes on to them. Routers enforce the guards on their own.
 */
final class GuardNotices {
    private GuardNotices() {}

    private record Route(
            String owner,
            String host,
            String path,
            boolean exact,
            List<String> backends,
            RouteRules rules,
            Precedence precedence) {
        String backendPath() {
            return Objects.requireNonNullElse(rules.rewritePath(), path);
        }

        boolean covers(Route other) {
            return !Collections.disjoint(backends, other.backends) && scope().covers(other.scope());
        }

        PathScope scope() {
            return PathScope.of(backendPath(), exact);
        }

        boolean isGuarded() {
            return precedence.restricts() && rules.redirect() == null;
        }

        /** Whether {@code source} is refused, or has a kind of guard that this route lacks and does not decline. */
        boolean inheritsFrom(Route source) {
            return (precedence == Precedence.OPEN || precedence == Precedence.GUARDED)
                    && rules.inheritsGuards()
                    && source.isGuarded()
                    && (source.precedence == Precedence.CLOSED
                            ? precedence == Precedence.OPEN || !(covers(source) && source.covers(this))
                            : !rules.inheriting(source.rules).equals(rules));
        }

        String describe() {
            return host + path + " (" + owner + ")";
        }
    }

    /** @param hosts those that the Ingress is granted */
    static List<String> of(
            Ingress ingress, List<String> hosts, HostClaims claims, Function<String, @Nullable Service> services) {
        Predicate<HasMetadata> inProject = other ->
                other.getMetadata().getNamespace().equals(ingress.getMetadata().getNamespace());
        List<Route> own = routes(ingress, hosts, claims, services).toList();
        List<Route> related = Stream.concat(
                        claims.applications().stream().filter(inProject).flatMap(each -> routes(each, claims)),
                        claims.ingresses().stream()
                                .filter(inProject)
                                .filter(other -> !ownerOf(other).equals(ownerOf(ingress)))
                                .flatMap(other -> routes(other, IngressNames.held(other), claims, services)))
                .filter(other ->
                        own.stream().anyMatch(each -> !Collections.disjoint(each.backends(), other.backends())))
                .toList();
        List<Route> guarded = Stream.concat(own.stream(), related.stream())
                .filter(Route::isGuarded)
                .toList();
        return Stream.concat(
                        own.stream().flatMap(open -> notices(open, guarded, guarded)),
                        related.stream().flatMap(open -> notices(open, own, guarded)))
                .distinct()
                .toList();
    }

    private static Stream<String> notices(Route open, List<Route> sources, List<Route> guarded) {
        return sources.stream()
                .filter(source -> open.inheritsFrom(source) && (source.covers(open) || open.covers(source)))
                .filter(source -> guarded.stream()
                        .noneMatch(neighbor -> neighbor.host().equals(open.host())
                                && !neighbor.equals(open)
                                && (!neighbor.covers(open) || open.covers(neighbor))
                                && neighbor.covers(source)
                                && source.covers(neighbor)))
                .map(source -> notice(open, source));
    }

    private static String notice(Route open, Route source) {
        String effect;
        if (source.precedence() == Precedence.CLOSED) {
            effect = "returns 500 because of the refused route " + source.describe();
        } else if (source.rules().clientAuthority() != null && !source.host().equals(open.host())) {
            effect = "returns 403 because a client certificate is required at " + source.describe();
        } else {
            effect = "inherits the guard of " + source.describe();
        }
        return open.describe() + " " + effect + ", for requests that reach the path '"
                + (source.backendPath().isEmpty() ? "/" : source.backendPath())
                + "' of the same backend; to opt out, give "
                + open.owner() + " the rule public: true";
    }

    private static Stream<Route> routes(
            Ingress ingress, List<String> hosts, HostClaims claims, Function<String, @Nullable Service> services) {
        return claims.rulesOf(ingress).paths().stream()
                .filter(path -> hosts.contains(path.host()))
                .map(path -> new Route(
                        ownerOf(ingress),
                        path.host(),
                        path.path(),
                        path.exact(),
                        path.toEachService().stream()
                                .filter(each -> !each.service().isEmpty())
                                .flatMap(each -> BackendIds.ofService(each, services.apply(each.service())).stream())
                                .toList(),
                        Objects.requireNonNullElse(path.rules(), RouteRules.NONE),
                        path.precedence()));
    }

    private static Stream<Route> routes(Application application, HostClaims claims) {
        if (application.getSpec() == null || application.getStatus() == null) {
            return Stream.empty();
        }
        return application.getSpec().entrypoints().stream()
                .filter(entrypoint -> entrypoint.speaks() != Entrypoint.Protocol.UDP)
                .flatMap(entrypoint -> application.getStatus().hosts().stream()
                        .filter(host -> claims.isOn(application, entrypoint, host))
                        .map(host -> new Route(
                                ownerOf(application),
                                host,
                                entrypoint.routePath().path(),
                                entrypoint.routePath().exact(),
                                List.of(BackendIds.ofApplication(
                                        application.getMetadata().getName(), entrypoint.port())),
                                Objects.requireNonNullElse(entrypoint.rules(), RouteRules.NONE),
                                Precedence.of(entrypoint.rules(), null))));
    }

    private static String ownerOf(HasMetadata object) {
        return object.getKind() + " '" + object.getMetadata().getName() + "'";
    }
}
