// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import net.statemesh.api.Labels;
import net.statemesh.api.run.Run;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.ClientCertificate;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.machine.HttpCall;
import net.statemesh.machine.Parts;

/**
 * What Prometheus scrapes from a master: the counters of the router on its machine and, from the leader, the usage of all applications.
 * Prometheus does not scrape nodes, because a node could then write series for any project.
 */
public record ApplicationMetrics(KubernetesClient client, BooleanSupplier leads, int routerStatusPort) {
    public static final int PORT = 10_279;

    private static final Logger LOG = Logger.getLogger(ApplicationMetrics.class.getName());
    private static final int ROUTER_TIMEOUT_MILLIS = 3000;
    private static final int MAX_ROUTER_BYTES = 64 << 20;

    /** Together with the router's, it stays below the ten seconds that Prometheus waits. */
    private static final Duration USAGE_TIMEOUT = Duration.ofSeconds(5);

    /** Listens until the result is closed, if the zone has a Prometheus. */
    public Parts serve(Prometheus prometheus, String address) throws IOException {
        return serve(prometheus, address, () -> client.top().pods().metrics().getItems());
    }

    /** The same for a master that measures the pods itself. */
    public Parts serve(Prometheus prometheus, String address, Supplier<List<PodMetrics>> pods) throws IOException {
        Parts parts = new Parts();
        if (prometheus.isEnabled() && Files.exists(prometheus.folder().certificate(Prometheus.NAME))) {
            SSLContext tls = MutualTls.of(prometheus.folder(), Prometheus.NAME);
            UsageSamples usage = new UsageSamples(() -> series(pods.get()), USAGE_TIMEOUT, System::nanoTime);
            parts.keep(SmallHttpServer.at(new InetSocketAddress(address, PORT))
                    .tls(tls, ClientCertificate.REQUIRED)
                    .start(Map.of(Metrics.PATH, exchange -> respond(exchange, usage))));
        }
        return parts;
    }

    private Response respond(HttpExchange exchange, UsageSamples usage) {
        Subject peer = Subject.of(SmallHttpServer.clientCertificate(exchange).orElseThrow());
        if (!peer.commonName().equals(Prometheus.USER)) {
            return Response.empty(HttpURLConnection.HTTP_FORBIDDEN);
        }
        return Response.text(
                HttpURLConnection.HTTP_OK, Metrics.TYPE, requests() + (leads.getAsBoolean() ? usage.get() : ""));
    }

    private String requests() {
        URI url = URI.create("http://127.0.0.1:" + routerStatusPort + "/metrics/applications");
        try (HttpCall router = new HttpCall(url, ROUTER_TIMEOUT_MILLIS, ROUTER_TIMEOUT_MILLIS)) {
            return new String(router.body(MAX_ROUTER_BYTES).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            LOG.log(Level.FINE, "event=router-metrics-not-read", e);
            return "";
        }
    }

    private static String series(List<PodMetrics> pods) {
        Map<String, Double> series = new TreeMap<>();
        pods.forEach(pod -> add(pod, series));
        return series.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private static void add(PodMetrics pod, Map<String, Double> series) {
        Map<String, String> podLabels = pod.getMetadata().getLabels();
        if (podLabels.containsKey(Labels.APPLICATION) && !podLabels.containsKey(Run.LABEL)) {
            String labels = MetricsHistory.labels(pod.getMetadata().getNamespace(), podLabels.get(Labels.APPLICATION));
            pod.getContainers()
                    .forEach(container -> Map.of("cpu", "cpu_cores", "memory", "memory_bytes")
                            .forEach((resource, name) -> series.merge(
                                    "statemesh_application_" + name + labels,
                                    container
                                            .getUsage()
                                            .getOrDefault(resource, new Quantity("0"))
                                            .getNumericalAmount()
                                            .doubleValue(),
                                    Double::sum)));
        }
    }
}
