// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.ingress;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.leader.NotLeadingException;
import net.statemesh.zone.plan.gateway.ClosedPaths;
import net.statemesh.zone.plan.gateway.RoutePlan;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a Gateway API route's Ingress during one reconciliation. If the API server refuses it, the route's restricted
 * paths are closed (they return 500) on the namespace's Ingresses and applications that share its hosts.
 */
final class RouteIngresses {
    private static final int FIRST_ERROR_STATUS = 400;
    private static final Set<Integer> STALE_CACHE = Set.of(404, 409);
    private static final Logger LOG = LoggerFactory.getLogger(RouteIngresses.class);

    private final KubernetesClient client;
    private final String kind;
    private final String route;
    private final List<Ingress> all;
    private final List<Application> applications;
    private final List<CustomDomain> domains;

    RouteIngresses(KubernetesClient client, ZoneCache cache, String namespace, String kind, String route) {
        this.client = client;
        this.kind = kind;
        this.route = route;
        applications = ConsistentIndex.read(cache.applications().getIndexer(), Cache.NAMESPACE_INDEX, namespace);
        domains = ConsistentIndex.read(cache.domains().getIndexer(), Cache.NAMESPACE_INDEX, namespace);
        all = ConsistentIndex.read(cache.ingresses().getIndexer(), Cache.NAMESPACE_INDEX, namespace).stream()
                .sorted(Comparator.comparing(ingress -> ingress.getMetadata().getName()))
                .toList();
    }

    /** Whether the API server rejected a write, for example because of a quota, validation or an admission webhook. */
    static boolean isRefusal(KubernetesClientException e) {
        return !(e instanceof NotLeadingException)
                && e.getCode() >= FIRST_ERROR_STATUS
                && !STALE_CACHE.contains(e.getCode());
    }

    /** Those generated for the route. There are several only if a name became free while one was being created. */
    List<Ingress> generated() {
        return all.stream().filter(this::isGenerated).toList();
    }

    private boolean isGenerated(Ingress ingress) {
        return RoutePlan.routeOf(ingress)
                .filter(owner -> owner.getKind().equals(kind) && owner.getName().equals(route))
                .isPresent();
    }

    /** Creates the route's Ingress under the first name that no other Ingress has. */
    void create(Ingress wanted) {
        String name = RoutePlan.freeIngressName(
                kind,
                route,
                taken -> all.stream()
                        .anyMatch(each -> each.getMetadata().getName().equals(taken)));
        client.resource(wanted.edit()
                        .editMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }

    /**
     * Closes the restricted paths of a refused Ingress in its previous version and in every Ingress and application on
     * its hosts.
     */
    void closePaths(Ingress refused, ZoneSettings zone) {
        ClosedPaths paths = new ClosedPaths(kind, route);
        List<String> hosts = refused.getSpec().getRules().stream()
                .map(IngressRule::getHost)
                .flatMap(this::withMirroredHost)
                .toList();
        updateAll(
                all,
                each -> isGenerated(each)
                                || (IngressClasses.mayBeOurs(each)
                                        && IngressNames.wanted(each, zone).stream()
                                                .anyMatch(hosts::contains))
                        ? paths.addTo(each, refused)
                        : paths.removeFrom(each));
        updateAll(
                applications,
                each -> each.getStatus() != null
                                && each.getStatus().hosts().stream().anyMatch(hosts::contains)
                        ? paths.addTo(each, refused)
                        : paths.removeFrom(each));
    }

    /** A custom domain also serves the routes of its application's generated host. */
    private Stream<String> withMirroredHost(String host) {
        return Stream.concat(
                Stream.of(host),
                domains.stream()
                        .filter(domain -> domain.verified()
                                && domain.getMetadata().getName().equals(host))
                        .flatMap(domain -> Stream.ofNullable(domain.getStatus().provenFor())));
    }

    /** Returns false if the API server refused an update. */
    boolean reopenPaths() {
        ClosedPaths paths = new ClosedPaths(kind, route);
        return updateAll(
                Stream.<HasMetadata>concat(all.stream(), applications.stream()).toList(), paths::removeFrom);
    }

    /** Returns false if an update was refused. That does not keep the others from being written. */
    private <T extends HasMetadata> boolean updateAll(List<T> carriers, UnaryOperator<T> change) {
        boolean isComplete = true;
        for (T before : carriers) {
            T after = change.apply(before);
            try {
                if (!after.getMetadata().equals(before.getMetadata())) {
                    client.resource(after).update();
                }
            } catch (KubernetesClientException e) {
                if (!isRefusal(e)) {
                    throw e;
                }
                isComplete = false;
                LOG.warn(
                        "cannot update the closed paths of {} {} in {} {}: {}",
                        kind,
                        route,
                        before.getKind(),
                        Cache.metaNamespaceKeyFunc(before),
                        e.getMessage());
            }
        }
        return isComplete;
    }
}
