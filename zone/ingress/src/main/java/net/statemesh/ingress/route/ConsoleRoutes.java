// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.TrafficLimits;
import net.statemesh.ingress.route.ApplicationRoutes.PathClaim;
import org.jspecify.annotations.Nullable;

/**
 * The routes of the console's host name. They lead to the local console if one is configured, even while it is down,
 * and otherwise to the console's pods.
 */
final class ConsoleRoutes implements AutoCloseable {
    /** No application has such a name. */
    private static final String NAME = "zone/console";

    static final String KEY = ApplicationRoutes.key(SystemNames.NAMESPACE, NAME);

    private static final int REQUESTS_PER_SECOND = 100;
    private static final int SIGN_IN_REQUESTS_PER_MINUTE = 120;

    private final @Nullable Endpoint local;
    private final SharedIndexInformer<Pod> pods;
    private final Consumer<String> changed;

    ConsoleRoutes(KubernetesClient client, @Nullable Endpoint local, Consumer<String> changed) {
        this.local = local;
        this.changed = changed;
        pods = KubernetesRoutes.informer(
                client.pods().inNamespace(SystemNames.NAMESPACE).withLabel("app.kubernetes.io/name", ConsoleNames.NAME),
                RoutedParts.ofOtherPods());
        pods.addEventHandler(new Changes<>(_ -> changed.accept(KEY)));
    }

    void start() {
        if (local == null) {
            KubernetesRoutes.start(pods, _ -> changed.accept(KEY));
        }
    }

    /** Returns empty in a zone without a console. */
    Optional<ApplicationRoutes> routes(ZoneSettings zone) {
        if (local != null) {
            return Optional.of(of(zone, List.of(local), List.of(local)));
        }
        List<Pod> all = pods.getStore().list();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(of(zone, endpoints(all, Replicas::isReady), endpoints(all, _ -> true)));
    }

    /** The routes count as the oldest claim to the host, so that no project's claim has any effect. */
    static ApplicationRoutes of(ZoneSettings zone, List<Endpoint> ready, List<Endpoint> alive) {
        String host = ConsoleNames.host(zone);
        return new ApplicationRoutes(
                SystemNames.NAMESPACE,
                NAME,
                Long.MIN_VALUE,
                List.of(
                        path(
                                host,
                                "/",
                                ready,
                                new TrafficLimits(REQUESTS_PER_SECOND, null, null, null, null, null, null)),
                        path(
                                host,
                                "/api/login",
                                ready,
                                new TrafficLimits(null, SIGN_IN_REQUESTS_PER_MINUTE, null, null, null, null, null))),
                alive);
    }

    private static PathClaim path(String host, String path, List<Endpoint> ready, TrafficLimits limits) {
        RouteRules rules = new RouteRules(
                List.of(),
                limits,
                null,
                null,
                List.of(),
                null,
                null,
                null,
                null,
                null,
                /* compress= */ true,
                null,
                null,
                Map.of(),
                null,
                null);
        return new PathClaim(
                host,
                path,
                false,
                ConsoleNames.POD_PORT,
                Balancing.ROUND_ROBIN,
                ready,
                null,
                Handling.of(Entrypoint.Protocol.HTTP, null, rules));
    }

    private static List<Endpoint> endpoints(List<Pod> pods, Predicate<Pod> wanted) {
        return pods.stream()
                .filter(Replicas::isAlive)
                .filter(wanted)
                .flatMap(pod -> Replicas.namedPorts(pod)
                        .filter(port -> port.getName().equals(ConsoleNames.POD_PORT_NAME))
                        .map(port -> new Endpoint(
                                pod.getStatus().getPodIP(),
                                port.getContainerPort(),
                                pod.getMetadata().getName())))
                .sorted(Comparator.comparing(Endpoint::replica))
                .toList();
    }

    @Override
    public void close() {
        pods.stop();
    }
}
