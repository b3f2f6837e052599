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
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.traffic.TrafficReport;
import net.statemesh.daemon.Daemon;
import net.statemesh.ingress.route.Demands;

/**
 * Reports this router's request counts to the autoscaler once per period, and immediately when an idle application gets
 * a request, which may be waiting for a replica. Writes nothing if no application scales by requests.
 */
final class TrafficReporter implements AutoCloseable {
    /** Limits the write rate when many applications wake. */
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);

    private final KubernetesClient client;
    private final Demands demands;
    private final String key;
    private final Daemon daemon;
    private long periodStartNanos = System.nanoTime();
    private boolean writePending;

    /** The ConfigMap {@code key} must be unique among routers. */
    TrafficReporter(KubernetesClient client, Demands demands, String key) {
        this.client = client;
        this.demands = demands;
        this.key = key;
        this.daemon = Daemon.start("traffic", Set.of(KubernetesClientException.class), this::report);
    }

    private Duration report() throws InterruptedException {
        if (!writePending) {
            demands.awaitNews(TrafficReport.PERIOD.minusNanos(System.nanoTime() - periodStartNanos));
        }
        Duration period = Duration.ofNanos(System.nanoTime() - periodStartNanos);
        if (period.compareTo(TrafficReport.PERIOD) >= 0) {
            demands.endPeriod(period);
            periodStartNanos += period.toNanos();
        }
        writePending = !demands.isEmpty();
        if (writePending) {
            write(demands.report());
            writePending = false;
        }
        return SHORTEST_PAUSE;
    }

    /** Passing the object keeps the client from reading it first, which routers lack permission to do. */
    private void write(TrafficReport report) {
        ConfigMap traffic = new ConfigMapBuilder()
                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, SystemNames.TRAFFIC_CONFIG_MAP))
                .build();
        String change = client.getKubernetesSerialization().asJson(Map.of("data", Map.of(key, report.text())));
        client.resource(traffic).patch(PatchContext.of(PatchType.JSON_MERGE), change);
    }

    @Override
    public void close() {
        daemon.close();
    }
}
