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

/** Asks metrics.k8s.io what pods use, on a thread of its own: a slow answer must not keep a sleeping application from waking. */
final class UseWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UseWatch.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final long STALE_MILLIS = 60_000;

    private final KubernetesClient client;
    private final LongSupplier millis;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Daemon daemon;

    private record Answer(Map<String, PodMetrics> pods, long atMillis) {}

    /** @param projects those that have an application that goes by processor or memory */
    UseWatch(KubernetesClient client, LongSupplier millis, Supplier<Set<String>> projects) {
        this.client = client;
        this.millis = millis;
        daemon = Daemon.start("autoscale-use", Set.of(), () -> {
            Set<String> wanted = projects.get();
            answers.keySet().retainAll(wanted);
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
            answers.put(project, new Answer(pods, millis.getAsLong()));
        } catch (KubernetesClientException e) {
            // a cluster need not measure its pods; the applications' events say so
            LOG.debug("project={} is not measured", project, e);
            answers.remove(project);
        }
    }

    /** By the names of pods; none where nothing is known. */
    Map<String, PodMetrics> of(String project) {
        Answer answer = answers.get(project);
        return answer == null || millis.getAsLong() - answer.atMillis() > STALE_MILLIS ? Map.of() : answer.pods();
    }

    @Override
    public void close() {
        daemon.close();
    }
}
