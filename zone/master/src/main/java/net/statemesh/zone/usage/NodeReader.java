// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads one JSON document from each node. Nodes are not trusted, so the time and size of a response are limited. */
public final class NodeReader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeReader.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final Duration CACHED = Duration.ofSeconds(5);
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final BoundedHttpClient http;
    private final Function<String, URI> location;
    private final Map<String, CompletableFuture<JsonNode>> recent = new ConcurrentHashMap<>();

    /** @param location returns the document's URL for a node's IP address */
    public NodeReader(SSLContext tls, Function<String, URI> location) {
        this.location = location;
        http = new BoundedHttpClient(options -> options.sslContext(tls).proxy(HttpClient.Builder.NO_PROXY));
    }

    /**
     * Completes with Jackson's {@code MissingNode} if the node does not respond properly. Callers within a few seconds
     * share one request.
     */
    CompletableFuture<JsonNode> read(String address) {
        return recent.computeIfAbsent(address, this::request);
    }

    private CompletableFuture<JsonNode> request(String address) {
        HttpRequest request = HttpRequest.newBuilder(location.apply(address)).build();
        CompletableFuture.delayedExecutor(CACHED.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> recent.keySet().remove(address));
        return CompletableFuture.supplyAsync(() -> fetch(request), Thread::startVirtualThread);
    }

    private JsonNode fetch(HttpRequest request) {
        try {
            HttpResponse<byte[]> response = http.send(request, MAX_RESPONSE_BYTES, TIMEOUT);
            if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("status " + response.statusCode());
            }
            return Json.standard().readTree(response.body());
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.debug("event=usage-not-read url={}", request.uri(), e);
            return MissingNode.getInstance();
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
