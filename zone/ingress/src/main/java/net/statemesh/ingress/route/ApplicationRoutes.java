// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Labels;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.PortPool;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RoutePath;
import net.statemesh.api.validation.EntrypointClaims;
import org.jspecify.annotations.Nullable;

/**
 * The desired routes of one application, {@link IngressRoutes Ingress}, {@link DomainRoutes custom domain} or regional
 * name, or of the console. Each router computes its own, and {@link RouteStore} saves them as JSON for that router's
 * next start.
 *
 * @param application the name, with a prefix such as {@code ingress/} for other kinds
 * @param createdMillis the Unix creation time, which {@link #OLDEST_FIRST} uses to order competing claims
 * @param paths in the order of the entrypoints
 * @param alive the endpoints of all live replicas, ready or not; one that no object lists any longer is drained
 * @param stopped whether the application is stopped or manually scaled to zero
 * @param aliasOf for a domain or regional name, the name of its application
 * @param mirrorOf for those, the generated host whose routes it serves; null for a bucket's website
 */
public record ApplicationRoutes(
        String project,
        String application,
        long createdMillis,
        List<PathClaim> paths,
        List<Endpoint> alive,
        boolean stopped,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String aliasOf,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String mirrorOf) {
    /** Orders Ingresses last, then by age, then by name, so that all routers agree. */
    public static final Comparator<ApplicationRoutes> OLDEST_FIRST = Comparator.<ApplicationRoutes, Boolean>comparing(
                    ApplicationRoutes::isIngress)
            .thenComparingLong(routes -> routes.createdMillis)
            .thenComparing(routes -> routes.project)
            .thenComparing(routes -> routes.application);

    public ApplicationRoutes {
        paths = List.copyOf(paths);
        alive = List.copyOf(alive);
    }

    public ApplicationRoutes(
            String project,
            String application,
            long createdMillis,
            List<PathClaim> paths,
            List<Endpoint> alive,
            boolean stopped,
            @Nullable String aliasOf) {
        this(project, application, createdMillis, paths, alive, stopped, aliasOf, null);
    }

    public ApplicationRoutes(
            String project,
            String application,
            long createdMillis,
            List<PathClaim> paths,
            List<Endpoint> alive,
            boolean stopped) {
        this(project, application, createdMillis, paths, alive, stopped, null);
    }

    public ApplicationRoutes(
            String project, String application, long createdMillis, List<PathClaim> paths, List<Endpoint> alive) {
        this(project, application, createdMillis, paths, alive, false);
    }

    /**
     * A claim to one path of one host.
     *
     * @param host lower case; for UDP and RawTCP, the result of {@link RouteTable#portHost}
     * @param endpoints the ready replicas, unready ones too if their Service publishes them, or another zone's relays
     * @param scaled the application whose requests are counted, if any
     * @param handling null for plain HTTP
     * @param backends for an Ingress path, its {@link net.statemesh.api.ingress.BackendIds}
     */
    public record PathClaim(
            String host,
            String path,
            boolean exact,
            int port,
            Balancing balancing,
            List<Endpoint> endpoints,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Scaled scaled,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Handling handling,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> backends) {
        public PathClaim {
            backends = Absent.list(backends);
            endpoints = List.copyOf(endpoints);
            handling = Handling.PLAIN.equals(handling) ? null : handling;
        }

        public PathClaim(
                String host,
                String path,
                boolean exact,
                int port,
                Balancing balancing,
                List<Endpoint> endpoints,
                @Nullable Scaled scaled,
                @Nullable Handling handling) {
            this(host, path, exact, port, balancing, endpoints, scaled, handling, List.of());
        }

        public PathClaim(
                String host,
                String path,
                boolean exact,
                int port,
                Balancing balancing,
                List<Endpoint> endpoints,
                @Nullable Scaled scaled) {
            this(host, path, exact, port, balancing, endpoints, scaled, null);
        }

        public PathClaim(
                String host, String path, boolean exact, int port, Balancing balancing, List<Endpoint> endpoints) {
            this(host, path, exact, port, balancing, endpoints, null);
        }

        PathClaim on(String otherHost) {
            return new PathClaim(otherHost, path, exact, port, balancing, endpoints, scaled, handling, backends);
        }

        /** Replaces the handling. A refused path loses its replicas. */
        PathClaim with(Handling other) {
            return other.refused() == null
                    ? new PathClaim(host, path, exact, port, balancing, endpoints, scaled, other, backends)
                    : new PathClaim(host, path, exact, port, balancing, List.of(), null, other, backends);
        }
    }

    boolean isIngress() {
        return application.startsWith(IngressRoutes.PREFIX);
    }

    /** Unique in the zone. */
    public String key() {
        return key(project, application);
    }

    public static String key(String project, String application) {
        return project + "/" + application;
    }

    /** Takes all of the application's pods. Only granted hosts get routes. */
    public static ApplicationRoutes of(Application application, List<Pod> pods, ZoneSettings zone) {
        List<Pod> replicas = pods.stream()
                .filter(Replicas::isAlive)
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
        List<Pod> ready = replicas.stream().filter(Replicas::isReady).toList();
        List<PathClaim> paths = new ArrayList<>();
        List<Endpoint> alive = new ArrayList<>();
        boolean stopped = false;
        if (application.getSpec() != null) {
            ApplicationSpec spec = application.getSpec();
            stopped = spec.stopped() || (spec.replicas() == 0 && spec.autoscaling() == null);
            Balancing balancing = Balancing.of(application.getMetadata().getAnnotations());
            for (Entrypoint entrypoint : spec.entrypoints()) {
                String host = heldHost(application, entrypoint, zone);
                if (host != null) {
                    RoutePath place = entrypoint.routePath();
                    Handling handling = handling(application, entrypoint, ready);
                    boolean isServed = handling.refused() == null;
                    paths.add(new PathClaim(
                            host,
                            place.path(),
                            place.exact(),
                            entrypoint.port(),
                            balancing,
                            isServed ? Replicas.endpoints(ready, entrypoint) : List.of(),
                            isServed ? Scaled.of(application) : null,
                            handling));
                    alive.addAll(Replicas.endpoints(replicas, entrypoint));
                }
            }
        }
        paths.addAll(ClosedClaims.of(application, paths));
        return new ApplicationRoutes(
                application.getMetadata().getNamespace(),
                application.getMetadata().getName(),
                createdMillis(application),
                paths,
                alive.stream().distinct().toList(),
                stopped);
    }

    private static Handling handling(Application application, Entrypoint entrypoint, List<Pod> ready) {
        Refused.Extent refused = EntrypointClaims.refusedExtent(entrypoint);
        if (refused != null) {
            return Handling.refusing(entrypoint.speaks(), refused, null);
        }
        Handling handling = Handling.of(entrypoint.speaks(), entrypoint.proxyProtocol(), entrypoint.rules());
        ApplicationStatus status = application.getStatus();
        return status.canaryPercent() == null
                ? handling
                : handling.withCanary(
                        ready.stream()
                                .map(Pod::getMetadata)
                                .filter(pod -> Objects.equals(
                                        status.revision(), pod.getLabels().get(Labels.REVISION)))
                                .map(ObjectMeta::getName)
                                .toList(),
                        status.canaryPercent());
    }

    /** Returns the entrypoint's host, or null unless the master has granted it to this application. */
    private static @Nullable String heldHost(Application application, Entrypoint entrypoint, ZoneSettings zone) {
        ApplicationStatus status = application.getStatus();
        if (status == null || status.id() == null) {
            return null;
        }
        PortPool pool = PortPool.of(entrypoint.speaks()).orElse(null);
        if (pool != null) {
            Integer port = pool.held(status).get(String.valueOf(entrypoint.port()));
            return port == null ? null : RouteTable.portHost(pool, port);
        }
        String host = entrypoint.host() != null
                ? entrypoint.host()
                : Hostnames.generated(application.getMetadata().getName(), status.id(), zone);
        return status.hosts().contains(host) && !host.equals(ConsoleNames.host(zone)) ? host : null;
    }

    static long createdMillis(HasMetadata object) {
        String created = object.getMetadata().getCreationTimestamp();
        return created == null ? Long.MAX_VALUE : Instant.parse(created).toEpochMilli();
    }
}
