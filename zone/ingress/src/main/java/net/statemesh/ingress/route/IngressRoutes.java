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
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import net.statemesh.api.Labels;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.ingress.Branch;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.api.ingress.IngressPath;
import net.statemesh.api.ingress.IngressRules;
import org.jspecify.annotations.Nullable;

/**
 * What an Ingress wants routed to it. Addresses come from the pods of its own namespace and never from endpoints, which whoever has a namespace
 * may write: those could lead the router, whom every wall lets in, to anybody.
 *
 * @param services of the namespace, by name
 * @param applications of the namespace, by name
 * @param pods of the namespace
 */
record IngressRoutes(
        Function<String, @Nullable Service> services,
        Function<String, @Nullable Application> applications,
        List<Pod> pods) {
    /** Before the name of an Ingress where an application's would stand; no name has a slash. */
    static final String PREFIX = "ingress/";

    static String key(Ingress ingress) {
        return ApplicationRoutes.key(
                ingress.getMetadata().getNamespace(),
                PREFIX + ingress.getMetadata().getName());
    }

    /** Those of the hosts that the master has granted. */
    static List<IngressPath> granted(Ingress ingress, ZoneSettings zone) {
        List<String> held = IngressNames.held(ingress);
        return held.isEmpty() || !IngressClasses.mayBeOurs(ingress)
                ? List.of()
                : IngressRules.of(ingress, zone).paths().stream()
                        .filter(path -> held.contains(path.host()))
                        .toList();
    }

    /** A path whose Service is missing stays, without replicas: its requests must not go to a shorter path. */
    ApplicationRoutes of(Ingress ingress, List<IngressPath> paths) {
        Balancing balancing = Balancing.of(ingress.getMetadata().getAnnotations());
        Handling common = Handling.of(
                Entrypoint.Protocol.HTTP, null, IngressRules.rulesOf(ingress).orElse(null));
        List<ApplicationRoutes.PathClaim> claims = new ArrayList<>();
        Set<Endpoint> alive = new LinkedHashSet<>();
        for (IngressPath path : paths) {
            Branch branch = path.branch();
            if (branch == null) {
                claims.add(claim(path, List.of(behind(path, alive)), balancing, common));
                continue;
            }
            List<Behind> used = new ArrayList<>();
            List<Branching.Share> shares = new ArrayList<>();
            for (Branch.Backend backend : branch.backends()) {
                // also of one that gets nothing more: its requests under way go on
                Behind behind = behind(path.to(backend), alive);
                if (backend.weight() > 0) {
                    used.add(behind);
                    shares.add(new Branching.Share(backend.weight(), behind.ready()));
                }
            }
            Branching branching =
                    new Branching(branch.match(), shares.size() > 1 ? shares : List.of(), branch.wholePath());
            claims.add(claim(path, used, balancing, common.with(branch.rulesOver(common.rules()), branching)));
        }
        return new ApplicationRoutes(
                ingress.getMetadata().getNamespace(),
                PREFIX + ingress.getMetadata().getName(),
                ApplicationRoutes.createdMillis(ingress),
                claims,
                List.copyOf(alive));
    }

    /** What is behind the port of a Service. */
    private record Behind(
            int port, List<Endpoint> ready, @Nullable Scaled scaled) {
        static final Behind NOTHING = new Behind(0, List.of(), null);
    }

    private static ApplicationRoutes.PathClaim claim(
            IngressPath path, List<Behind> services, Balancing balancing, Handling handling) {
        Behind first = services.isEmpty() ? Behind.NOTHING : services.getFirst();
        return new ApplicationRoutes.PathClaim(
                path.host(),
                path.path(),
                path.exact(),
                first.port(),
                balancing,
                services.stream()
                        .flatMap(each -> each.ready().stream())
                        .distinct()
                        .toList(),
                services.size() == 1 ? first.scaled() : null,
                handling);
    }

    /** @param alive gets all that have not ended */
    private Behind behind(IngressPath path, Set<Endpoint> alive) {
        Service service = services.apply(path.service());
        ServicePort port = service == null ? null : path.portOf(service).orElse(null);
        if (service == null || port == null) {
            return Behind.NOTHING;
        }
        boolean unreadyToo = Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses());
        List<Endpoint> ready = new ArrayList<>();
        for (Pod pod : chosenBy(service)) {
            Replicas.endpoint(pod, port).ifPresent(endpoint -> {
                alive.add(endpoint);
                if (unreadyToo || Replicas.isReady(pod)) {
                    ready.add(endpoint);
                }
            });
        }
        return new Behind(port.getPort(), ready, scaled(service));
    }

    /** The address of a pod in its node's network is the node's. */
    private List<Pod> chosenBy(Service service) {
        return IngressPath.selectorOf(service).stream()
                .flatMap(selector ->
                        pods.stream().filter(pod -> labels(pod).entrySet().containsAll(selector.entrySet())))
                .filter(pod -> Replicas.isAlive(pod)
                        && !Boolean.TRUE.equals(pod.getSpec().getHostNetwork()))
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    /** Requests to the replicas of an application count for it, and wake it, by whichever way they come. */
    private @Nullable Scaled scaled(Service service) {
        return IngressPath.selectorOf(service)
                .map(selector -> selector.get(Labels.APPLICATION))
                .map(name -> Scaled.of(applications.apply(name)))
                .orElse(null);
    }

    private static Map<String, String> labels(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of());
    }
}
