// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.rules.PlainPath;
import net.statemesh.ingress.rules.Rules;
import org.jspecify.annotations.Nullable;

/** Everything behind one host: exact paths first, then prefixes, longest first, then an Ingress's default backend. */
public final class HostRoutes {
    private final String host;
    private final byte[] hostBytes;
    private final int hash;
    private final PathRoute[] routes;
    private final boolean isHttp;
    private final boolean hasRules;
    private final boolean readsQuery;
    private final boolean asksForCertificates;

    private HostRoutes(String host, List<PathRoute> routes) {
        this.host = host;
        this.hostBytes = Ascii.bytes(host);
        this.hash = hash(hostBytes, 0, hostBytes.length);
        this.routes = routes.toArray(PathRoute[]::new);
        isHttp = routes.stream().allMatch(route -> route.handling().protocol() == Entrypoint.Protocol.HTTP);
        List<Rules> rules =
                routes.stream().map(PathRoute::rules).filter(Objects::nonNull).toList();
        hasRules = !rules.isEmpty();
        readsQuery = routes.stream().anyMatch(route -> !route.match().query().isEmpty());
        asksForCertificates = rules.stream().anyMatch(each -> each.authority() != null);
    }

    /**
     * Decides who answers for a host: the project that claimed it first, and in it for each path the older application. A host that is not one of HTTP has one route.
     *
     * @param claimants in the order of {@link ApplicationRoutes#OLDEST_FIRST}; at least one
     * @param previous routes of this host so far, whose unchanged parts are kept
     */
    static HostRoutes assemble(
            String host, Iterable<ApplicationRoutes> claimants, @Nullable HostRoutes previous, Demands demands) {
        String owner = null;
        Set<List<Object>> taken = new HashSet<>();
        List<PathRoute> routes = new ArrayList<>();
        for (ApplicationRoutes claimant : claimants) {
            owner = owner == null ? claimant.project() : owner;
            for (ApplicationRoutes.PathClaim claim : claimant.paths()) {
                boolean wanted = claim.host().equals(host) && owner.equals(claimant.project());
                boolean fits = routes.isEmpty()
                        || (speaksHttp(claim.handling())
                                && speaksHttp(routes.getFirst().handling()));
                if (wanted
                        && fits
                        && taken.add(List.of(
                                claim.exact(),
                                claim.path(),
                                Handling.branchingOf(claim.handling()).match()))) {
                    routes.add(kept(previous, claimant, claim, demands));
                }
            }
        }
        routes.sort(Comparator.comparing(PathRoute::isExact)
                .thenComparingInt(PathRoute::pathLength)
                .thenComparing(route -> !route.path().isEmpty())
                .thenComparing(PathRoute::match, RequestMatch.LEAST_SPECIFIC_FIRST)
                .reversed());
        return new HostRoutes(host, routes);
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

    private static boolean speaksHttp(@Nullable Handling handling) {
        return handling == null || handling.protocol() == Entrypoint.Protocol.HTTP;
    }

    /** The route for the path {@code bytes[from, to)}, without query; null when none fits. */
    public @Nullable PathRoute find(byte[] bytes, int from, int to) {
        return find(bytes, from, to, null);
    }

    /** The same for a whole request, which routes may ask more of than a path. */
    public @Nullable PathRoute find(RequestHead request) {
        return find(request.bytes(), request.pathStart(), request.pathEnd(), request);
    }

    private @Nullable PathRoute find(byte[] bytes, int from, int to, @Nullable RequestHead request) {
        Map<String, List<String>> query = readsQuery && request != null ? Branching.parameters(request) : Map.of();
        for (PathRoute route : routes) {
            if (isHttp && route.matches(bytes, from, to) && route.fits(request, query)) {
                return route;
            }
        }
        return null;
    }

    /**
     * Whether a replica could read the path, for which {@link #find} gave this route, as one that other rules guard: {@code /x/../admin},
     * {@code /%61dmin}, {@code /ADMIN}. Or whether it climbs out of what it is rewritten to.
     */
    public boolean isAmbiguous(PathRoute found, byte[] bytes, int from, int to) {
        return isAmbiguous(found, bytes, from, to, null);
    }

    /** The same for a whole request. */
    public boolean isAmbiguous(PathRoute found, RequestHead request) {
        return isAmbiguous(found, request.bytes(), request.pathStart(), request.pathEnd(), request);
    }

    private boolean isAmbiguous(PathRoute found, byte[] bytes, int from, int to, @Nullable RequestHead request) {
        if (!hasRules) {
            return false;
        }
        boolean isPlain = PlainPath.isPlain(bytes, from, to);
        if (isPlain && !Ascii.hasUpperCase(bytes, from, to)) {
            return false;
        }
        Rules rules = found.rules();
        String path = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
        if (!isPlain && rules != null && rules.written().rewritePath() != null && PlainPath.climbs(path)) {
            return true;
        }
        String plain = isPlain ? path : PlainPath.of(path);
        return routes.length > 1
                && (isGuardedElsewhere(found, plain, request)
                        || isGuardedElsewhere(found, plain.toLowerCase(Locale.ROOT), request));
    }

    private boolean isGuardedElsewhere(PathRoute found, String path, @Nullable RequestHead request) {
        PathRoute other = find(Ascii.bytes(path), 0, path.length(), request);
        Rules rules = other == null || other.equals(found) ? null : other.rules();
        return rules != null
                && rules.guards()
                && !rules.written().equals(found.handling().rules());
    }

    /** The route of whole TCP connections; null for any other host. */
    public @Nullable PathRoute ofConnections() {
        return isHttp || routes[0].handling().protocol() == Entrypoint.Protocol.UDP ? null : routes[0];
    }

    /** Whether a route wants certificates of its clients. */
    public boolean asksForCertificates() {
        return asksForCertificates;
    }

    public String host() {
        return host;
    }

    /** Best match first. */
    public List<PathRoute> routes() {
        return List.of(routes);
    }

    int hash() {
        return hash;
    }

    boolean isFor(int otherHash, byte[] bytes, int from, int to) {
        return hash == otherHash && Ascii.equalsIgnoreCase(bytes, from, to, hostBytes);
    }

    /** Hash of a host in any case. */
    static int hash(byte[] bytes, int from, int to) {
        int hash = 0;
        for (int at = from; at < to; at++) {
            hash = hash * 31 + Ascii.lower(bytes[at]);
        }
        return hash * 0x9E3779B9;
    }
}
