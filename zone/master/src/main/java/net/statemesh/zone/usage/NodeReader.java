// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads one JSON document from each node. Nodes are not trusted, so the time and size of a response are limited. */
public final class NodeReader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeReader.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final Duration CACHED = Duration.ofSeconds(5);
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final HttpClient http;
    private final Function<String, URI> location;
    private final Map<String, CompletableFuture<JsonNode>> recent = new ConcurrentHashMap<>();

    /** @param location returns the document's URL for a node's IP address */
    public NodeReader(SSLContext tls, Function<String, URI> location) {
        this.location = location;
        http = HttpClient.newBuilder()
                .sslContext(tls)
                .proxy(HttpClient.Builder.NO_PROXY)
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .build();
    }

    /**
     * Completes with Jackson's {@code MissingNode} if the node does not respond properly. Callers within a few seconds
     * share one request.
     */
    CompletableFuture<JsonNode> read(String address) {
        return recent.computeIfAbsent(address, this::request);
    }

    private CompletableFuture<JsonNode> request(String address) {
        URI uri = location.apply(address);
        CompletableFuture<HttpResponse<byte[]>> response = http.sendAsync(
                HttpRequest.newBuilder(uri).build(),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        after(TIMEOUT).execute(() -> response.cancel(true));
        after(CACHED).execute(() -> recent.keySet().remove(address));
        return response.thenApply(NodeReader::parse).exceptionally(failure -> {
            LOG.debug("event=usage-not-read url={}", uri, failure);
            return MissingNode.getInstance();
        });
    }

    private static Executor after(Duration delay) {
        return CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread);
    }

    private static JsonNode parse(HttpResponse<byte[]> response) {
        try {
            if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("status " + response.statusCode());
            }
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
