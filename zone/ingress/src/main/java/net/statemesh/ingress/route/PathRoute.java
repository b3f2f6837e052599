// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RoutePath;
import net.statemesh.api.route.RouteRules;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.rules.CanonicalPath;
import net.statemesh.ingress.rules.Rules;
import org.jspecify.annotations.Nullable;

/**
 * One path of one host and the replicas that serve it. All event loops share it, and its configuration is immutable. A
 * change creates a new instance, and instances are compared by identity. Its rules are already validated.
 */
public final class PathRoute {
    private static final int PERCENT = 100;

    private final String project;
    private final String application;
    private final ApplicationRoutes.PathClaim claim;
    private final byte[] path;
    private final boolean hasEscapes;
    private final CanonicalPath canonical;
    private final int specificity;
    private final Endpoint[] endpoints;
    private final boolean stopped;
    private final @Nullable Demand demand;
    private final Handling handling;
    private final @Nullable Rules rules;
    private final String owner;
    private final Branching branching;
    /** One route per weighted release or backend; empty if traffic is not split. */
    private final List<PathRoute> shares;

    private final @Nullable Weights weights;
    // Unsynchronized: a lost update only shifts the rotation.
    private int turn;

    /** Reuses the stateful rules of the predecessor {@code before} if they are unchanged. */
    PathRoute(
            ApplicationRoutes owner,
            ApplicationRoutes.PathClaim claim,
            @Nullable Demand demand,
            @Nullable PathRoute before) {
        this.demand = demand;
        this.project = owner.project();
        this.application = nameOf(owner);
        this.owner = ApplicationRoutes.key(project, application);
        this.stopped = owner.stopped();
        this.claim = claim;
        String onTheWire = RoutePath.onTheWire(claim.path(), claim.exact());
        this.path = Ascii.bytes(onTheWire);
        hasEscapes = onTheWire.contains("%");
        canonical = CanonicalPath.ofConfigured(onTheWire);
        specificity = claim.path().isEmpty() ? -1 : 2 * canonical.segments().size() + (claim.exact() ? 1 : 0);
        this.endpoints = claim.endpoints().toArray(Endpoint[]::new);
        handling = Objects.requireNonNullElse(claim.handling(), Handling.PLAIN);
        RouteRules written = handling.rules();
        if (written == null || (before != null && written.equals(before.handling.rules()))) {
            rules = written == null || before == null ? null : before.rules;
        } else {
            // Omit the host from the key, so that a custom domain shares the generated host's rate limits.
            rules = new Rules(written, project, application, handling.protocol() + " " + claim.port() + claim.path());
        }
        branching = Handling.branchingOf(handling);
        List<Branching.Share> split = (handling.canary().isEmpty() ? branching.shares() : byRelease())
                .stream()
                        .filter(share -> share.weight() > 0
                                && (share.missing() || !share.endpoints().isEmpty()))
                        .toList();
        shares = split.stream().map(share -> share(owner, share.endpoints())).toList();
        weights = split.isEmpty()
                ? null
                : new Weights(split.stream().mapToInt(Branching.Share::weight).toArray());
    }

    private static String nameOf(ApplicationRoutes owner) {
        return Objects.requireNonNullElse(owner.aliasOf(), owner.application());
    }

    private List<Branching.Share> byRelease() {
        Map<Boolean, List<Endpoint>> ofCanary = claim.endpoints().stream()
                .collect(Collectors.partitioningBy(each -> handling.canary().contains(each.replica())));
        return List.of(
                new Branching.Share(handling.canaryPercent(), ofCanary.getOrDefault(true, List.of())),
                new Branching.Share(PERCENT - handling.canaryPercent(), ofCanary.getOrDefault(false, List.of())));
    }

    private PathRoute share(ApplicationRoutes of, List<Endpoint> own) {
        return new PathRoute(
                of,
                new ApplicationRoutes.PathClaim(
                        claim.host(), claim.path(), claim.exact(), claim.port(), claim.balancing(), own),
                null,
                null);
    }

    /**
     * The replicas among which the next request is balanced: those of one release or backend. A backend that does not
     * exist has none.
     */
    public PathRoute nextShare() {
        return weights == null ? this : shares.get(weights.next());
    }

    /** Whether the request meets the conditions other than the path. A null request matches only if there are none. */
    boolean fits(@Nullable RequestHead request, Map<String, List<String>> query) {
        return handling.branching() == null
                || (request == null ? match().equals(RequestMatch.ANY) : branching.fits(request, query));
    }

    RequestMatch match() {
        return branching.match();
    }

    /** Whether a redirect or rewrite replaces the whole path instead of the prefix. */
    public boolean replacesWholePath() {
        return branching.wholePath();
    }

    /** Whether the configuration of this path cannot be applied. */
    public boolean isRefused() {
        return handling.refused() != null;
    }

    /** Whether access is restricted or limited, so that other spellings of the path must not reach the backend. */
    boolean isGuarded() {
        return handling.precedence().restricts() || (rules != null && rules.guards());
    }

    CanonicalPath canonical() {
        return canonical;
    }

    /**
     * Grows with the number of segments. An exact path ranks above the prefix with the same segments, and a default
     * backend ranks last.
     */
    int specificity() {
        return specificity;
    }

    boolean hasPathOf(PathRoute other) {
        return claim.exact() == other.claim.exact() && Arrays.equals(path, other.path);
    }

    boolean rewrites() {
        return rules != null && rules.written().rewritePath() != null;
    }

    /** The matched part of a request's path, percent-encoded and without a final slash. */
    public String prefix() {
        return RoutePath.onTheWire(claim.path(), false);
    }

    /** What the backend sees in place of {@link #prefix}. */
    public String backendPrefix() {
        String rewritten = rules == null ? null : rules.written().rewritePath();
        return rewritten == null ? prefix() : RoutePath.onTheWire(rewritten, false);
    }

    /** The backend of a refused route is not known, and an application that sleeps has no replicas to compare. */
    boolean mayShareBackendWith(PathRoute other) {
        return other.isRefused()
                || (claim.scaled() != null && claim.scaled().equals(other.claim.scaled()) && port() == other.port())
                || endpoints().stream()
                        .anyMatch(own -> other.endpoints().stream()
                                .anyMatch(each -> each.port() == own.port()
                                        && each.address().equals(own.address())));
    }

    /** Routes with the same name have the same replicas, so they share the cookie of sticky sessions. */
    public String backendName() {
        return branching.backend() == null ? application : "service/" + branching.backend();
    }

    /** How long the backend may take to start its response; null if only {@link #timeoutSeconds} applies. */
    public @Nullable Integer timeoutMillis() {
        return branching.timeoutMillis();
    }

    /** Whether the path {@code bytes[from, to)} matches. Prefixes match whole segments. */
    boolean matches(byte[] bytes, int from, int to) {
        int length = to - from;
        if (claim.exact() ? length != path.length : length < path.length) {
            return false;
        }
        for (int i = 0; i < path.length; i++) {
            if (bytes[from + i] != path[i] && !(hasEscapes && isSameHexDigit(bytes[from + i], i))) {
                return false;
            }
        }
        // "OPTIONS *" has no segments and matches the root.
        return length == path.length || claim.exact() || bytes[from + path.length] == '/' || path.length == 0;
    }

    /** Clients write the digits of an escape in either case. */
    private boolean isSameHexDigit(byte sent, int at) {
        boolean isInEscape = (at > 0 && path[at - 1] == '%') || (at > 1 && path[at - 2] == '%');
        return isInEscape && Ascii.lower(sent) == Ascii.lower(path[at]);
    }

    boolean sameAs(ApplicationRoutes owner, ApplicationRoutes.PathClaim otherClaim) {
        return project.equals(owner.project())
                && application.equals(nameOf(owner))
                && stopped == owner.stopped()
                && claim.equals(otherClaim);
    }

    /** Whether both are the same route, possibly with different replicas or rules. */
    boolean isPlaceOf(PathRoute other) {
        return project.equals(other.project)
                && application.equals(other.application)
                && claim.path().equals(other.claim.path())
                && claim.exact() == other.claim.exact()
                && match().equals(other.match())
                && handling.protocol() == other.handling.protocol();
    }

    boolean isPlaceOf(ApplicationRoutes other, ApplicationRoutes.PathClaim otherClaim) {
        return project.equals(other.project())
                && application.equals(nameOf(other))
                && claim.path().equals(otherClaim.path())
                && claim.exact() == otherClaim.exact()
                && match().equals(Handling.branchingOf(otherClaim.handling()).match());
    }

    public Handling handling() {
        return handling;
    }

    public @Nullable Rules rules() {
        return rules;
    }

    public int timeoutSeconds(int otherwise) {
        Integer own = rules == null ? null : rules.written().timeoutSeconds();
        return own == null ? otherwise : own;
    }

    public long maxBodyBytes(long otherwise) {
        Long own = rules == null ? null : rules.written().maxBodyBytes();
        return own == null ? otherwise : own;
    }

    /** {@code project/application}. */
    public String owner() {
        return owner;
    }

    boolean isExact() {
        return claim.exact();
    }

    /** The length of the percent-encoded path or prefix in bytes. */
    public int pathLength() {
        return path.length;
    }

    /** Advances the round robin, and returns the index at which to start searching. */
    public int nextTurn() {
        int now = turn;
        turn = now + 1 & Integer.MAX_VALUE;
        return endpoints.length == 0 ? 0 : now % endpoints.length;
    }

    public boolean isStopped() {
        return stopped;
    }

    /** Returns the request counter, or null unless the application scales by requests. */
    public @Nullable Demand demand() {
        return demand;
    }

    /** Whether a request wakes the application if it has no replica. */
    public boolean wakes() {
        return claim.scaled() != null && claim.scaled().sleeps();
    }

    public int endpointCount() {
        return endpoints.length;
    }

    public Endpoint endpoint(int index) {
        return endpoints[index];
    }

    public List<Endpoint> endpoints() {
        return claim.endpoints();
    }

    public Balancing balancing() {
        return claim.balancing();
    }

    public String project() {
        return project;
    }

    public String application() {
        return application;
    }

    public String host() {
        return claim.host();
    }

    /** The path as configured. */
    public String path() {
        return claim.path();
    }

    public int port() {
        return claim.port();
    }
}
