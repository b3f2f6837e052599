// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Store;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.billing.Pause;

/**
 * Watches which projects are suspended. They lose all routes, because redirects and failover work without pods.
 * Until the first list arrives, only the projects that had routes before are served, and only by routes that have a
 * replica, which a suspended project lacks.
 */
final class SuspensionWatch implements AutoCloseable {
    /** The client backs off to 32 times this interval, which is how long a new project can wait after an upgrade. */
    private static final int RECONNECT_MILLIS = 200;

    private final Store<ConfigMap> settings;
    private final LiveRoutes routes;
    private final SharedIndexInformer<ResourceQuota> quotas;
    private final Runnable changed;
    private final Set<String> servedBefore = new HashSet<>();
    private volatile boolean hasFailed;

    SuspensionWatch(KubernetesClient client, Store<ConfigMap> settings, LiveRoutes routes, Runnable changed) {
        this.settings = settings;
        this.routes = routes;
        this.changed = changed;
        RequestConfig requests = new RequestConfigBuilder(
                        client.getConfiguration().getRequestConfig())
                .withWatchReconnectInterval(RECONNECT_MILLIS)
                .build();
        quotas = client.newClient(requests)
                .adapt(KubernetesClient.class)
                .resourceQuotas()
                .inAnyNamespace()
                .withField("metadata.name", Pause.SUSPENDED.quota())
                .runnableInformer(0);
        quotas.addEventHandler(new Changes<>(_ -> changed.run()));
    }

    void start() {
        quotas.exceptionHandler((_, _) -> {
            if (!hasFailed) {
                hasFailed = true;
                changed.run();
            }
            return true;
        });
        var _ = quotas.start().whenComplete((_, _) -> changed.run());
    }

    /** Whether routes can be computed. A router without saved routes would otherwise become ready with none. */
    boolean isSettled() {
        return quotas.hasSynced()
                || (hasFailed && (!isSupported() || routes.get().zone() != null));
    }

    /** Removes from {@code wanted} what must not be served, and returns the keys to withdraw. One thread calls it. */
    Set<String> withhold(List<ApplicationRoutes> wanted, Collection<String> touched) {
        Set<String> withheld = new HashSet<>();
        Stream<String> keys = Stream.concat(touched.stream(), wanted.stream().map(ApplicationRoutes::key));
        if (quotas.hasSynced() || !isSupported()) {
            keys.filter(key -> quotas.getStore().getByKey(projectPrefix(key) + Pause.SUSPENDED.quota()) != null)
                    .forEach(withheld::add);
        } else {
            routes.keys().forEach(key -> servedBefore.add(projectPrefix(key)));
            keys.filter(key -> !servedBefore.contains(projectPrefix(key))).forEach(withheld::add);
            wanted.stream()
                    .filter(each -> each.alive().stream().allMatch(RegionalRoutes::isInOtherZone))
                    .forEach(each -> withheld.add(each.key()));
        }
        wanted.removeIf(each -> withheld.contains(each.key()));
        return withheld;
    }

    /** An installation of an earlier release has no suspensions, and its roles forbid the list. */
    private boolean isSupported() {
        return settings.list().stream()
                .anyMatch(map -> ObjectMetadata.annotations(map).containsKey(Annotations.SUSPENSIONS));
    }

    private static String projectPrefix(String key) {
        return key.substring(0, key.indexOf('/') + 1);
    }

    @Override
    public void close() {
        quotas.stop();
    }
}
