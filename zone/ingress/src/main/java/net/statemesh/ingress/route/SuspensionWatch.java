// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Store;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.billing.Pause;

/**
 * Watches which projects are suspended. They lose all routes, because redirects and failover work without pods.
 * Until the first list arrives, only the projects that already have routes are served.
 */
final class SuspensionWatch implements AutoCloseable {
    /** The client backs off to 32 times this interval, which is how long a new project can wait after an upgrade. */
    private static final int RECONNECT_MILLIS = 200;

    private final Store<ConfigMap> settings;
    private final LiveRoutes routes;
    private final SharedIndexInformer<ResourceQuota> quotas;
    private final Runnable changed;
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

    /** Returns a test for the keys of routes that must not be served. It is valid for one update. */
    Predicate<String> withheld() {
        if (quotas.hasSynced() || !isSupported()) {
            return key -> quotas.getStore().getByKey(projectPrefix(key) + Pause.SUSPENDED.quota()) != null;
        }
        Set<String> served =
                routes.keys().stream().map(SuspensionWatch::projectPrefix).collect(Collectors.toSet());
        return key -> !served.contains(projectPrefix(key));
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
