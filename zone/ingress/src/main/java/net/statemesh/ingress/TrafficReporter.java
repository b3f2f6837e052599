// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.SystemNames;
import net.statemesh.api.traffic.TrafficReport;
import net.statemesh.daemon.Daemon;
import net.statemesh.ingress.route.Demands;

/**
 * Tells the autoscaler what this router has counted: once a period, and at once when a quiet application gets a request, which may be waiting for
 * its first replica. Writes nothing in a zone where no application scales by requests.
 */
final class TrafficReporter implements AutoCloseable {
    /** However many applications wake. */
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);

    private final KubernetesClient client;
    private final Demands demands;
    private final String key;
    private final Daemon daemon;
    private long periodStartNanos = System.nanoTime();
    private boolean owed;

    /** @param key under which no other router writes */
    TrafficReporter(KubernetesClient client, Demands demands, String key) {
        this.client = client;
        this.demands = demands;
        this.key = key;
        this.daemon = Daemon.start("traffic", Set.of(KubernetesClientException.class), this::report);
    }

    private Duration report() throws InterruptedException {
        if (!owed) {
            demands.awaitNews(TrafficReport.PERIOD.minusNanos(System.nanoTime() - periodStartNanos));
        }
        Duration period = Duration.ofNanos(System.nanoTime() - periodStartNanos);
        if (period.compareTo(TrafficReport.PERIOD) >= 0) {
            demands.endPeriod(period);
            periodStartNanos += period.toNanos();
        }
        owed = !demands.isEmpty();
        if (owed) {
            write(demands.report());
            owed = false;
        }
        return SHORTEST_PAUSE;
    }

    /** With the object at hand the client does not read it first, which routers may not. */
    private void write(TrafficReport report) {
        ConfigMap traffic = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.TRAFFIC_CONFIG_MAP)
                .endMetadata()
                .build();
        String change = client.getKubernetesSerialization().asJson(Map.of("data", Map.of(key, report.text())));
        client.resource(traffic).patch(PatchContext.of(PatchType.JSON_MERGE), change);
    }

    @Override
    public void close() {
        daemon.close();
    }
}
