// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLSocketFactory;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.machine.HttpCall;
import net.statemesh.machine.Json;

/** Reads the history of one application from Prometheus. The queries are fixed, so a caller cannot reach other projects' series. */
public record MetricsHistory(Prometheus prometheus, InstantSource clock) {
    private static final int POINTS = 60;
    private static final int TIMEOUT_MILLIS = 25_000;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    /** Successive leaders report the same gauges, while each router reports its own requests. */
    private static final Map<String, String> QUERIES = Map.of(
            "cpuCores", "max(avg_over_time(statemesh_application_cpu_cores%s))",
            "memoryBytes", "max(max_over_time(statemesh_application_memory_bytes%s))",
            "requestsPerSecond", "sum(rate(statemesh_application_requests_total%s))",
            "errorsPerSecond", "sum(rate(statemesh_application_errors_total%s))");

    /** Returns up to 60 points of each series, as pairs of epoch second and value. Both names must be DNS labels. */
    public JsonNode read(String project, String application, long seconds) throws IOException {
        if (!prometheus.isEnabled()) {
            throw new IOException("the package prometheus was not available when the zone started");
        }
        long span = Math.clamp(
                seconds, 1, Duration.ofDays(Prometheus.RETENTION_DAYS).toSeconds());
        long step = Math.max(Prometheus.SCRAPE_SECONDS, Math.ceilDiv(span, POINTS));
        long to = clock.instant().getEpochSecond();
        long from = to - (Math.ceilDiv(span, step) - 1) * step;
        String selector = labels(project, application) + "[" + Math.max(step, 4 * Prometheus.SCRAPE_SECONDS) + "s]";
        ObjectNode history = Json.object().put("from", from).put("to", to).put("stepSeconds", step);
        SSLSocketFactory tls =
                MutualTls.of(prometheus.folder(), Prometheus.CLIENT).getSocketFactory();
        for (Map.Entry<String, String> query : new TreeMap<>(QUERIES).entrySet()) {
            ArrayNode points = history.putArray(query.getKey());
            String expression = URLEncoder.encode(query.getValue().formatted(selector), StandardCharsets.UTF_8);
            query(tls, "start=" + from + "&end=" + to + "&step=" + step + "&query=" + expression)
                    .forEach(point -> points.addArray()
                            .add(point.path(0).asLong())
                            .add(point.path(1).asDouble()));
        }
        return history;
    }

    static String labels(String project, String application) {
        return "{project=\"" + project + "\",application=\"" + application + "\"}";
    }

    private JsonNode query(SSLSocketFactory tls, String parameters) throws IOException {
        URI url = URI.create(
                "https://" + prometheus.address() + ":" + Prometheus.PORT + "/api/v1/query_range?" + parameters);
        try (HttpCall call = new HttpCall(url, TIMEOUT_MILLIS, TIMEOUT_MILLIS)) {
            return Json.standard()
                    .readTree(call.tls(tls).body(MAX_RESPONSE_BYTES))
                    .at("/data/result/0/values");
        }
    }
}
