// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.autoscale;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.plan.autoscale.Requests;
import net.statemesh.zone.plan.autoscale.RouterReports;

/** Watches the routers' traffic reports, starting when the first application needs them. */
final class TrafficWatch implements AutoCloseable {
    private static final long NO_RESYNC = 0;

    private final KubernetesClient client;
    private final LongSupplier millis;
    private final SharedIndexInformer<ConfigMap> informer;
    private final RouterReports reports = new RouterReports();
    private boolean started;

    /**
     * Creates the watch without starting it.
     *
     * @param onReport called after each report
     */
    TrafficWatch(KubernetesClient client, LongSupplier millis, Runnable onReport) {
        this.client = client;
        this.millis = millis;
        informer = client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.TRAFFIC_CONFIG_MAP)
                .runnableInformer(NO_RESYNC);
        informer.exceptionHandler((_, _) -> true);
        informer.addEventHandler(ChangeHandler.of(
                traffic -> {
                    take(traffic.getData());
                    onReport.run();
                },
                _ -> take(Map.of())));
    }

    private synchronized void take(Map<String, String> texts) {
        reports.take(texts, millis.getAsLong());
    }

    synchronized Requests of(ObjectKey application) {
        return reports.of(application.toString(), millis.getAsLong());
    }

    private synchronized List<String> gone() {
        return reports.gone(millis.getAsLong());
    }

    /**
     * Starts the watch, creates the ConfigMap, which routers may not create, and removes the reports of terminated
     * routers.
     */
    void tend() {
        if (!started) {
            started = true;
            var _ = informer.start();
        }
        if (!informer.hasSynced()) {
            return;
        }
        List<ConfigMap> present = informer.getStore().list();
        List<String> gone = gone();
        if (present.isEmpty()) {
            client.resource(new ConfigMapBuilder()
                            .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, SystemNames.TRAFFIC_CONFIG_MAP))
                            .build())
                    .create();
        } else if (!gone.isEmpty()) {
            ConfigMapBuilder cleared = new ConfigMapBuilder(present.getFirst());
            gone.forEach(cleared::removeFromData);
            client.resource(cleared.build()).update();
        }
    }

    @Override
    public void close() {
        informer.stop();
    }
}
