// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.Response;

/** Serves one JSON document, which can depend on the client's address. */
final class DocumentServer implements AutoCloseable {
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    /** A response with its entity tag. */
    static final class Document {
        private final byte[] json;
        private final String tag;

        Document(byte[] json) {
            this.json = json;
            tag = '"' + UUID.nameUUIDFromBytes(json).toString() + '"';
        }
    }

    private final SmallHttpServer server;

    DocumentServer(InetSocketAddress address, String path, Function<String, Optional<Document>> byClient)
            throws IOException {
        server = SmallHttpServer.at(address)
                .responseTimeout(RESPONSE_TIMEOUT)
                .start(Map.of(path, exchange -> respond(exchange, byClient)));
    }

    private static Response respond(HttpExchange exchange, Function<String, Optional<Document>> byClient) {
        String client = exchange.getRemoteAddress().getAddress().getHostAddress();
        Document document = byClient.apply(client).orElse(null);
        if (document == null) {
            return Response.text(
                    HttpURLConnection.HTTP_UNAVAILABLE, "text/plain", "The region service is not ready.\n");
        }
        if (document.tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
            return Response.empty(HttpURLConnection.HTTP_NOT_MODIFIED);
        }
        return Response.of(
                HttpURLConnection.HTTP_OK,
                Map.of("Content-Type", "application/json", "ETag", document.tag),
                document.json);
    }

    @Override
    public void close() {
        server.close();
    }
}
