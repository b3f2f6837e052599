// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;

/** An HTTP server on loopback that records requests and sends prepared responses. */
final class ScriptedStore implements AutoCloseable {
    record Request(String method, URI uri, Headers headers, String body) {}

    @FunctionalInterface
    interface Response {
        void send(HttpExchange exchange) throws IOException;
    }

    final List<Request> requests = new CopyOnWriteArrayList<>();

    private final HttpServer server;
    private volatile List<Response> script = List.of(ok(""));

    ScriptedStore() {
        this(null);
    }

    ScriptedStore(SSLContext tls) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        try {
            server = tls == null ? HttpServer.create(address, 0) : HttpsServer.create(address, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (server instanceof HttpsServer secure) {
            secure.setHttpsConfigurator(new HttpsConfigurator(tls));
        }
        server.createContext("/", this::serve);
        server.start();
    }

    static Response ok(String body) {
        return exchange -> send(exchange, 200, body);
    }

    static Response error(int status, String code) {
        return error(status, code, "");
    }

    static Response error(int status, String code, String message) {
        return exchange ->
                send(exchange, status, "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>");
    }

    /** Closes the connection before the response begins. */
    static Response hangUp() {
        return _ -> {
            throw new IOException("the test closes this connection");
        };
    }

    static void send(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    /** Sets the responses to the first requests. The last response is repeated for all later ones. */
    void respond(Response... responses) {
        script = List.of(responses);
    }

    String endpoint() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    String url() {
        return endpoint() + "/vault/db";
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = script.get(Math.min(requests.size(), script.size() - 1));
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(new Request(
                    exchange.getRequestMethod(), exchange.getRequestURI(), exchange.getRequestHeaders(), body));
            // The JDK silently repeats a request that fails on a reused connection, which would distort the counts.
            exchange.getResponseHeaders().set("Connection", "close");
            response.send(exchange);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
