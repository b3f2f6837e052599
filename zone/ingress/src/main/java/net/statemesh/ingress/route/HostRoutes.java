// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.rules.Rules;
import org.jspecify.annotations.Nullable;

/**
 * The routes of one host in match order: exact paths, prefixes from longest to shortest, then an Ingress's default
 * backend. Immutable and never empty. After {@code find}, the caller must reject a refused route or an ambiguous path,
 * and apply the route's rules.
 */
public final class HostRoutes {
    private final String host;
    private final byte[] hostBytes;
    private final int hash;
    private final PathRoute[] routes;
    private final boolean isHttp;
    private final @Nullable Guards guards;
    private final @Nullable InheritedGuards inherited;
    private final boolean readsQuery;
    private final boolean asksForCertificates;

    private HostRoutes(String host, List<PathRoute> routes, @Nullable InheritedGuards inherited) {
        this.inherited = inherited;
        this.host = host;
        this.hostBytes = Ascii.bytes(host);
        this.hash = hash(hostBytes, 0, hostBytes.length);
        this.routes = routes.toArray(PathRoute[]::new);
        isHttp = routes.stream().allMatch(route -> route.handling().protocol() == Entrypoint.Protocol.HTTP);
        List<Rules> rules =
                routes.stream().map(PathRoute::rules).filter(Objects::nonNull).toList();
        guards = Guards.of(routes);
        readsQuery = routes.stream().anyMatch(route -> !route.match().query().isEmpty());
        asksForCertificates = rules.stream().anyMatch(each -> each.authority() != null);
    }

    /** Builds a host's routes, reusing the unchanged ones of {@code previous}. */
    static HostRoutes assemble(
            String host,
            List<HostPaths.Claimed> paths,
            @Nullable HostRoutes previous,
            Demands demands,
            BackendIndex backends) {
        List<PathRoute> routes = new ArrayList<>();
        InheritedGuards inherited = null;
        GuardInheritance inheritance = new GuardInheritance(paths);
        boolean hasCertificates = paths.stream().anyMatch(path -> path.rules().clientAuthority() != null);
        for (HostPaths.Claimed path : paths) {
            List<BackendGuard> guards = inheritance.of(path, backends.guardsBehind(path));
            PathRoute route = kept(
                    previous,
                    path.by(),
                    path.isHttp() ? path.claim() : forConnections(path, guards, hasCertificates),
                    demands);
            routes.add(route);
            if (path.isHttp() && !guards.isEmpty()) {
                inherited = inherited == null ? new InheritedGuards() : inherited;
                inherited.add(route, path, guards, hasCertificates, previous == null ? null : previous.inherited);
            }
        }
        routes.sort(Comparator.comparing(PathRoute::isExact)
                .thenComparingInt(PathRoute::pathLength)
                .thenComparing(route -> !route.path().isEmpty())
                .thenComparing(PathRoute::match, RequestMatch.LEAST_SPECIFIC_FIRST)
                .reversed());
        return new HostRoutes(host, routes, inherited);
    }

    /**
     * A connection can reach every path of its backend, so it can inherit only a guard that all guarded paths agree on.
     */
    private static ApplicationRoutes.PathClaim forConnections(
            HostPaths.Claimed path, List<BackendGuard> guards, boolean hasCertificates) {
        if (guards.isEmpty()) {
            return path.claim();
        }
        return guards.stream().map(BackendGuard::rules).distinct().count() == 1
                ? guards.getFirst().appliedTo(path, hasCertificates)
                : BackendGuard.closed(path);
    }

    private static PathRoute kept(
            @Nullable HostRoutes previous,
            ApplicationRoutes claimant,
            ApplicationRoutes.PathClaim claim,
            Demands demands) {
        PathRoute before = Stream.ofNullable(previous)
                .flatMap(host -> Stream.of(host.routes))
                .filter(route -> route.isPlaceOf(claimant, claim))
                .findFirst()
                .orElse(null);
        return before != null && before.sameAs(claimant, claim)
                ? before
                : new PathRoute(
                        claimant,
                        claim,
                        claim.scaled() == null
                                ? null
                                : demands.of(claim.scaled().application()),
                        before);
    }

    /** Returns the route for the path {@code bytes[from, to)}, without query, or null. */
    public @Nullable PathRoute find(byte[] bytes, int from, int to) {
        return find(bytes, from, to, null);
    }

    /** Also matches the request's method, headers and query. */
    public @Nullable PathRoute find(RequestHead request) {
        return find(request.bytes(), request.pathStart(), request.pathEnd(), request);
    }

    private @Nullable PathRoute find(byte[] bytes, int from, int to, @Nullable RequestHead request) {
        Map<String, List<String>> query = readsQuery && request != null ? Branching.parameters(request) : Map.of();
        for (PathRoute route : routes) {
            if (isHttp && route.matches(bytes, from, to) && route.fits(request, query)) {
                return inherited == null ? route : inherited.select(route, bytes, from, to);
            }
        }
        return null;
    }

    /**
     * Whether a replica could read the path, which matched {@code found}, as one guarded by other rules
     * ({@code /x/../admin}, {@code /%61dmin}, {@code /ADMIN}), or whether the path escapes its rewritten prefix.
     */
    public boolean isAmbiguous(PathRoute found, byte[] bytes, int from, int to) {
        return isAmbiguous(found, bytes, from, to, null);
    }

    public boolean isAmbiguous(PathRoute found, RequestHead request) {
        return isAmbiguous(found, request.bytes(), request.pathStart(), request.pathEnd(), request);
    }

    private boolean isAmbiguous(PathRoute found, byte[] bytes, int from, int to, @Nullable RequestHead request) {
        PathRoute configured = inherited == null ? found : inherited.configured(found);
        return (guards != null && guards.areBypassed(configured, bytes, from, to, request))
                || (inherited != null && inherited.isAmbiguous(found, bytes, from, to));
    }

    /** Whether {@code found} is refused because another route to its backend requires a client certificate. */
    public boolean isClosedByCertificate(PathRoute found) {
        return inherited != null && inherited.isClosedByCertificate(found);
    }

    /** Returns the route that relays connections of the HTTPS port, or null for any other protocol. */
    public @Nullable PathRoute ofConnections() {
        return isHttp || routes[0].handling().protocol().hasOwnPort() ? null : routes[0];
    }

    /** Whether any route requires client certificates. */
    public boolean asksForCertificates() {
        return asksForCertificates;
    }

    public String host() {
        return host;
    }

    public List<PathRoute> routes() {
        return List.of(routes);
    }

    int hash() {
        return hash;
    }

    boolean isFor(int otherHash, byte[] bytes, int from, int to) {
        return hash == otherHash && Ascii.equalsIgnoreCase(bytes, from, to, hostBytes);
    }

    /** Hashes a host name, ignoring case. */
    static int hash(byte[] bytes, int from, int to) {
        int hash = 0;
        for (int at = from; at < to; at++) {
            hash = hash * 31 + Ascii.lower(bytes[at]);
        }
        return hash * 0x9E3779B9;
    }
}
