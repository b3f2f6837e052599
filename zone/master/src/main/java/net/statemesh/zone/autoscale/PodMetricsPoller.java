// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.autoscale;

import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import net.statemesh.daemon.Daemon;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls pod usage from metrics.k8s.io. It has its own thread, so that a slow response cannot delay waking an
 * application.
 */
final class PodMetricsPoller implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PodMetricsPoller.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final long STALE_MILLIS = 60_000;

    private final KubernetesClient client;
    private final LongSupplier millis;
    private final Map<String, Sample> samples = new ConcurrentHashMap<>();
    private final Daemon daemon;

    private record Sample(Map<String, PodMetrics> pods, long atMillis) {}

    /**
     * Starts polling.
     *
     * @param projects the projects with an application that scales on CPU or memory
     */
    PodMetricsPoller(KubernetesClient client, LongSupplier millis, Supplier<Set<String>> projects) {
        this.client = client;
        this.millis = millis;
        daemon = Daemon.start("autoscale-use", Set.of(), () -> {
            Set<String> wanted = projects.get();
            samples.keySet().retainAll(wanted);
            wanted.forEach(this::ask);
            return PERIOD;
        });
    }

    private void ask(String project) {
        try {
            Map<String, PodMetrics> pods = new HashMap<>();
            client.top()
                    .pods()
                    .metrics(project)
                    .getItems()
                    .forEach(pod -> pods.put(pod.getMetadata().getName(), pod));
            samples.put(project, new Sample(pods, millis.getAsLong()));
        } catch (KubernetesClientException e) {
            // A cluster may have no metrics server. The applications' Events report that.
            LOG.debug("project={} is not measured", project, e);
            samples.remove(project);
        }
    }

    /** Returns the metrics by pod name, or none if they are missing or stale. */
    Map<String, PodMetrics> of(String project) {
        Sample answer = samples.get(project);
        return answer == null || millis.getAsLong() - answer.atMillis() > STALE_MILLIS ? Map.of() : answer.pods();
    }

    @Override
    public void close() {
        daemon.close();
    }
}
