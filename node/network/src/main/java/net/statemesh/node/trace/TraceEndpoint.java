// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.Json;
import net.statemesh.machine.Tls;

/** The client of {@link TraceServer}. The mesh authenticates the server's address, so its certificate is not checked. */
public final class TraceEndpoint {
    static final String PATH = "/trace";
    private static final int MAX_FINDINGS_BYTES = 256 << 10;
    private static final int MAX_CONCURRENT_QUERIES = 64;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private TraceEndpoint() {}

    /** Queries the logs of machines, and reports each failure as a gap. */
    public static Map<String, Findings> ask(
            Map<String, String> meshAddressByName, TraceQuery query, KeyManager administrator) {
        SSLContext tls = Tls.context("TLSv1.3", administrator, Tls.unverifiedTrust(_ -> {}));
        try (BoundedHttpClient http = new BoundedHttpClient(client ->
                client.sslContext(tls).proxy(HttpClient.Builder.NO_PROXY).connectTimeout(CONNECT_TIMEOUT))) {
            return meshAddressByName.entrySet().stream()
                    .gather(Gatherers.mapConcurrent(
                            MAX_CONCURRENT_QUERIES,
                            machine -> Map.entry(machine.getKey(), ask(http, machine.getValue(), query))))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        }
    }

    private static Findings ask(BoundedHttpClient http, String meshAddress, TraceQuery query) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("https://" + meshAddress + ":" + ConnectionLog.PORT + PATH))
                .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(query)))
                .build();
        try {
            HttpResponse<byte[]> response = http.send(request, MAX_FINDINGS_BYTES, TIMEOUT);
            Findings findings = response.statusCode() == HttpURLConnection.HTTP_OK
                    ? Json.tolerant().readValue(response.body(), Findings.class)
                    : null;
            return findings == null ? missing(query, "the machine refused the query") : findings;
        } catch (IOException _) {
            return missing(query, "the machine sent no valid response; it may be down or run an earlier release");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return missing(query, "the query was interrupted");
        }
    }

    private static Findings missing(TraceQuery query, String reason) {
        return new Findings(List.of(), List.of(Findings.Gap.of(query.window(), "", reason)));
    }
}
