// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves one JSON document, which can depend on the client's address. The JVM options limit connections and their
 * duration.
 */
final class DocumentServer implements AutoCloseable {
    private static final int BACKLOG = 128;
    private static final int NO_BODY = -1;

    /** A response with its entity tag. */
    static final class Document {
        private final byte[] json;
        private final String tag;

        Document(byte[] json) {
            this.json = json;
            tag = '"' + UUID.nameUUIDFromBytes(json).toString() + '"';
        }
    }

    private final HttpServer server;

    DocumentServer(InetSocketAddress address, String path, Function<String, Optional<Document>> byClient)
            throws IOException {
        server = HttpServer.create(address, BACKLOG, path, exchange -> {
            try (exchange) {
                respond(
                        exchange,
                        byClient.apply(exchange.getRemoteAddress().getAddress().getHostAddress())
                                .orElse(null));
            }
        });
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    private static void respond(HttpExchange exchange, @Nullable Document document) throws IOException {
        if (document == null) {
            byte[] reason = "The region service is not ready.\n".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_UNAVAILABLE, reason.length);
            exchange.getResponseBody().write(reason);
        } else if (document.tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_NOT_MODIFIED, NO_BODY);
        } else {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("ETag", document.tag);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, document.json.length);
            exchange.getResponseBody().write(document.json);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
