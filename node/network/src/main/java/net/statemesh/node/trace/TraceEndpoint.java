// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;

/** Carries queries from control machines to logs. The mesh authenticates the source address. */
public final class TraceEndpoint {
    private static final String PATH = "/trace";
    private static final int MAX_QUERY_BYTES = 1024;
    private static final int MAX_FINDINGS_BYTES = 256 << 10;
    private static final int MAX_CONCURRENT_QUERIES = 64;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private TraceEndpoint() {}

    static SmallHttpServer serve(InetSocketAddress address, Ipv4Range control, ConnectionLog log) throws IOException {
        return SmallHttpServer.at(address).start(Map.of(PATH, exchange -> {
            String client = exchange.getRemoteAddress().getAddress().getHostAddress();
            if (Ipv4Range.parse(client).filter(control::contains).isEmpty()) {
                return Response.empty(HttpURLConnection.HTTP_FORBIDDEN);
            }
            TraceQuery query =
                    Json.tolerant().readValue(exchange.getRequestBody().readNBytes(MAX_QUERY_BYTES), TraceQuery.class);
            return Response.json(HttpURLConnection.HTTP_OK, Json.text(log.search(query)));
        }));
    }

    /** Queries the logs of machines, and reports each failure as a gap. */
    public static Map<String, Findings> ask(Map<String, String> meshAddressByName, TraceQuery query) {
        try (BoundedHttpClient http = new BoundedHttpClient(
                client -> client.proxy(HttpClient.Builder.NO_PROXY).connectTimeout(CONNECT_TIMEOUT))) {
            return meshAddressByName.entrySet().stream()
                    .gather(Gatherers.mapConcurrent(
                            MAX_CONCURRENT_QUERIES,
                            machine -> Map.entry(machine.getKey(), ask(http, machine.getValue(), query))))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        }
    }

    private static Findings ask(BoundedHttpClient http, String meshAddress, TraceQuery query) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + meshAddress + ":" + ConnectionLog.PORT + PATH))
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
