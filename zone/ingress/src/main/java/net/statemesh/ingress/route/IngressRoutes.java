// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.ingress.BackendIds;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.api.ingress.IngressPath;
import net.statemesh.api.ingress.IngressRules;
import net.statemesh.api.route.BackendTls;
import net.statemesh.api.route.RouteRules;
import org.jspecify.annotations.Nullable;

/**
 * Computes the routes of an Ingress from the Services, applications and pods of its namespace. Addresses never come
 * from Endpoints objects. A namespace owner can write those, and could make the router, which every network policy
 * admits, connect to any pod.
 */
record IngressRoutes(
        Function<String, @Nullable Service> services,
        Function<String, @Nullable Application> applications,
        List<Pod> pods) {
    /** Distinguishes an Ingress's key from an application's, since names contain no slash. */
    static final String PREFIX = "ingress/";

    private static final int PERCENT = 100;

    static String key(Ingress ingress) {
        return ApplicationRoutes.key(
                ingress.getMetadata().getNamespace(),
                PREFIX + ingress.getMetadata().getName());
    }

    /** For a project without verified domains. */
    static List<IngressPath> granted(Ingress ingress, ZoneSettings zone) {
        return granted(ingress, zone, _ -> false);
    }

    /**
     * The paths on the hosts that the master has granted. A verified domain belongs to the project already, so its
     * paths do not wait for the grant: the domain would otherwise be served for a moment without the guards of this
     * Ingress.
     */
    static List<IngressPath> granted(Ingress ingress, ZoneSettings zone, Predicate<String> isVerified) {
        List<String> held = IngressNames.held(ingress);
        if (!IngressClasses.mayBeOurs(ingress)
                || (held.isEmpty() && IngressClasses.of(ingress).isEmpty())) {
            return List.of();
        }
        return IngressRules.of(ingress, zone, isVerified).paths().stream()
                .filter(path -> held.contains(path.host()) || !Hostnames.isInZone(path.host(), zone))
                .toList();
    }

    /**
     * Keeps a refused path, or one whose Service is missing, without replicas, so that its requests do not fall through
     * to a shorter path.
     */
    ApplicationRoutes of(Ingress ingress, List<IngressPath> paths) {
        Balancing balancing = Balancing.of(ingress.getMetadata().getAnnotations());
        boolean tls = IngressRules.backendsSpeakTls(ingress);
        Set<Endpoint> alive = new LinkedHashSet<>();
        List<ApplicationRoutes.PathClaim> claims = new ArrayList<>();
        for (IngressPath path : paths) {
            Branch branch = path.branch();
            // a backend with weight 0 stays alive, so that its requests in flight can finish
            List<ServiceBackend> all = branch == null
                    ? List.of(resolveBackend(path, 1, tls, null, alive))
                    : branch.backends().stream()
                            .map(backend ->
                                    resolveBackend(path.to(backend), backend.weight(), tls, backend.tls(), alive))
                            .toList();
            claims.add(claim(
                    path,
                    all.stream()
                            .filter(each -> each.weight() > 0 && path.refused() == null)
                            .toList(),
                    balancing,
                    all.stream().flatMap(each -> each.ids().stream()).distinct().toList()));
        }
        return new ApplicationRoutes(
                ingress.getMetadata().getNamespace(),
                PREFIX + ingress.getMetadata().getName(),
                ApplicationRoutes.createdMillis(ingress),
                claims,
                List.copyOf(alive));
    }

    /**
     * The replicas behind one Service port.
     *
     * @param port 0 if the Service or its port does not exist
     * @param canary the subset of {@code ready} that belongs to a canary release
     * @param ids its {@link BackendIds}
     */
    private record ServiceBackend(
            String service,
            int weight,
            int port,
            List<Endpoint> ready,
            List<Endpoint> canary,
            int canaryPercent,
            @Nullable Scaled scaled,
            List<String> ids) {
        /** The weight is multiplied by 100, so that a canary's percentage of it is a whole number. */
        List<Branching.Share> shares() {
            if (canary.isEmpty() || canary.size() == ready.size()) {
                return List.of(new Branching.Share(weight * PERCENT, ready, port == 0));
            }
            List<Endpoint> stable =
                    ready.stream().filter(each -> !canary.contains(each)).toList();
            return List.of(
                    new Branching.Share(weight * canaryPercent, canary),
                    new Branching.Share(weight * (PERCENT - canaryPercent), stable));
        }
    }

    private static ApplicationRoutes.PathClaim claim(
            IngressPath path, List<ServiceBackend> services, Balancing balancing, List<String> backends) {
        Branching branching = branching(path, services);
        return new ApplicationRoutes.PathClaim(
                path.host(),
                path.path(),
                path.exact(),
                services.isEmpty() ? 0 : services.getFirst().port(),
                balancing,
                services.stream()
                        .flatMap(each -> each.ready().stream())
                        .distinct()
                        .toList(),
                services.size() == 1 ? services.getFirst().scaled() : null,
                path.refused() == null
                        ? new Handling(Entrypoint.Protocol.HTTP, null, path.rules(), List.of(), 0, branching)
                        : Handling.refusing(
                                Entrypoint.Protocol.HTTP, path.refused().extent(), branching),
                backends);
    }

    /**
     * The Gateway API requires 500 for a backend that does not exist. A plain Ingress path returns 503, like one
     * without ready replicas.
     */
    private static @Nullable Branching branching(IngressPath path, List<ServiceBackend> services) {
        Branch branch = path.branch();
        List<Branching.Share> shares = services.isEmpty()
                ? List.of(new Branching.Share(1, List.of(), true))
                : services.stream().flatMap(each -> each.shares().stream()).toList();
        boolean isSplit =
                shares.size() > 1 || (branch != null && shares.getFirst().missing());
        RouteRules rules = path.rules();
        Branching branching = new Branching(
                path.match(),
                isSplit ? shares : List.of(),
                branch != null && branch.wholePath(),
                branch == null ? null : branch.timeoutMillis(),
                rules != null && Boolean.TRUE.equals(rules.sticky())
                        ? services.stream()
                                .map(ServiceBackend::service)
                                .sorted()
                                .collect(Collectors.joining(","))
                        : null);
        return branching.equals(Branching.NONE) ? null : branching;
    }

    /** Resolves a path's Service, and adds the endpoints of its live pods to {@code alive}. */
    private ServiceBackend resolveBackend(
            IngressPath path, int weight, boolean tls, @Nullable BackendTls verified, Set<Endpoint> alive) {
        Service service = services.apply(path.service());
        ServicePort port = service == null ? null : path.portOf(service).orElse(null);
        List<String> ids = new ArrayList<>(BackendIds.ofService(path, service));
        if (service == null || port == null) {
            return new ServiceBackend(path.service(), weight, 0, List.of(), List.of(), 0, null, ids);
        }
        boolean unreadyToo = Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses());
        Endpoint.Transport transport = transport(port, tls, verified);
        List<Endpoint> ready = new ArrayList<>();
        List<Endpoint> canary = new ArrayList<>();
        int canaryPercent = PERCENT;
        List<Pod> chosen = chosenBy(service);
        if (chosen.isEmpty()) {
            ids.addAll(possibleTargets(service, port));
        }
        for (Pod pod : chosen) {
            Endpoint endpoint = Replicas.endpoint(pod, port)
                    .map(each -> each.over(transport))
                    .orElse(null);
            if (endpoint != null) {
                alive.add(endpoint);
                String application = ObjectMetadata.labels(pod).get(Labels.APPLICATION);
                ids.add(
                        application == null
                                ? BackendIds.ofPod(endpoint.replica(), endpoint.port())
                                : BackendIds.ofApplication(application, endpoint.port()));
            }
            if (endpoint != null && (unreadyToo || Replicas.isReady(pod))) {
                ready.add(endpoint);
                Integer percent = canaryPercent(pod);
                if (percent != null) {
                    canary.add(endpoint);
                    canaryPercent = Math.min(canaryPercent, percent);
                }
            }
        }
        return new ServiceBackend(
                path.service(), weight, port.getPort(), ready, canary, canaryPercent, scaled(service), ids);
    }

    /**
     * Only a pod can resolve a named target port. While an application has none, the name may stand for the port of any
     * entrypoint, so that the request that wakes the application cannot skip a guard. A Service port with the number of
     * an entrypoint is taken to lead there.
     */
    private List<String> possibleTargets(Service service, ServicePort port) {
        Application application = IngressPath.selectorOf(service)
                .map(selector -> selector.get(Labels.APPLICATION))
                .map(applications)
                .orElse(null);
        if (application == null
                || application.getSpec() == null
                || port.getTargetPort() == null
                || port.getTargetPort().getIntVal() != null) {
            return List.of();
        }
        List<Integer> ports = application.getSpec().entrypoints().stream()
                .map(Entrypoint::port)
                .toList();
        return ports.contains(port.getPort())
                ? List.of()
                : ports.stream()
                        .map(each -> BackendIds.ofApplication(
                                application.getMetadata().getName(), each))
                        .toList();
    }

    private static Endpoint.@Nullable Transport transport(
            ServicePort port, boolean asked, @Nullable BackendTls verified) {
        String protocol = Objects.requireNonNullElse(port.getAppProtocol(), "").toLowerCase(Locale.ROOT);
        boolean http2 = protocol.equals("kubernetes.io/h2c") || protocol.equals("h2c");
        boolean tls = asked || verified != null || protocol.equals("https") || protocol.equals("kubernetes.io/wss");
        return http2 || tls ? new Endpoint.Transport(http2, tls, verified) : null;
    }

    /** Null unless the pod belongs to the canary release of an application. */
    private @Nullable Integer canaryPercent(Pod pod) {
        String name = ObjectMetadata.labels(pod).get(Labels.APPLICATION);
        Application application = name == null ? null : applications.apply(name);
        ApplicationStatus status = application == null ? null : application.getStatus();
        return status != null
                        && Objects.equals(
                                status.revision(), ObjectMetadata.labels(pod).get(Labels.REVISION))
                ? status.canaryPercent()
                : null;
    }

    /** Returns the Service's live pods, except those with {@code hostNetwork}, whose address is the node's. */
    private List<Pod> chosenBy(Service service) {
        return IngressPath.selectorOf(service).stream()
                .flatMap(selector -> pods.stream()
                        .filter(pod -> ObjectMetadata.labels(pod).entrySet().containsAll(selector.entrySet())))
                .filter(pod -> Replicas.isAlive(pod)
                        && !Boolean.TRUE.equals(pod.getSpec().getHostNetwork()))
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    /** Requests through an Ingress also count for an application's autoscaling, and wake it. */
    private @Nullable Scaled scaled(Service service) {
        return IngressPath.selectorOf(service)
                .map(selector -> selector.get(Labels.APPLICATION))
                .map(name -> Scaled.of(applications.apply(name)))
                .orElse(null);
    }
}
