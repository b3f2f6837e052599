// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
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
import javax.net.ssl.SSLParameters;
import net.statemesh.api.Labels;
import net.statemesh.api.run.Run;
import net.statemesh.daemon.Metrics;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.machine.Parts;

/**
 * What Prometheus scrapes from a master: the counters of the router on its machine and, from the leader, the usage of all applications.
 * Prometheus does not scrape nodes, because a node could then write series for any project.
 */
public record ApplicationMetrics(KubernetesClient client, BooleanSupplier leads, int routerStatusPort) {
    public static final int PORT = 10_279;

    private static final Logger LOG = Logger.getLogger(ApplicationMetrics.class.getName());
    private static final int ROUTER_TIMEOUT_MILLIS = 3000;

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
            SSLParameters mutual = tls.getDefaultSSLParameters();
            mutual.setNeedClientAuth(true);
            HttpsServer server = HttpsServer.create(new InetSocketAddress(address, PORT), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(tls) {
                @Override
                public void configure(HttpsParameters connection) {
                    connection.setSSLParameters(mutual);
                }
            });
            server.setExecutor(Thread::startVirtualThread);
            UsageSamples usage = new UsageSamples(() -> series(pods.get()), USAGE_TIMEOUT, System::nanoTime);
            server.createContext(Metrics.PATH, exchange -> respond(exchange, usage));
            server.start();
            parts.keep(() -> server.stop(0));
        }
        return parts;
    }

    private void respond(HttpExchange exchange, UsageSamples usage) throws IOException {
        try (exchange) {
            X509Certificate peer =
                    (X509Certificate) ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0];
            if (!Subject.of(peer).commonName().equals(Prometheus.USER)) {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_FORBIDDEN, -1);
                return;
            }
            byte[] body = (requests() + (leads.getAsBoolean() ? usage.get() : "")).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", Metrics.TYPE);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private String requests() throws IOException {
        var router = URI.create("http://127.0.0.1:" + routerStatusPort + "/metrics/applications")
                .toURL()
                .openConnection();
        router.setConnectTimeout(ROUTER_TIMEOUT_MILLIS);
        router.setReadTimeout(ROUTER_TIMEOUT_MILLIS);
        try (InputStream page = router.getInputStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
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
