// SPDX-License-Identifier: Apache-2.0
package net.statemesh.daemon;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** The JDK's HTTP server, with a virtual thread for each request and limits on what a client can hold. */
public final class SmallHttpServer implements AutoCloseable {
    private static final int BACKLOG = 128;
    private static final int MAX_CONNECTIONS = 1024;
    private static final int MAX_HEADER_BYTES = 64 << 10;

    /** Includes the TLS handshake, which takes a slow machine many seconds. */
    private static final int MAX_REQUEST_SECONDS = 30;

    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(3);
    private static final int MAX_CLOSE_SECONDS = 5;

    static {
        // The JDK reads these properties once, when it creates its first server, and applies them to each server.
        Map.of(
                        "jdk.httpserver.maxConnections", MAX_CONNECTIONS,
                        "sun.net.httpserver.maxReqHeaderSize", MAX_HEADER_BYTES,
                        "sun.net.httpserver.maxReqTime", MAX_REQUEST_SECONDS,
                        "sun.net.httpserver.nodelay", true)
                .forEach((name, value) -> System.getProperties().putIfAbsent(name, value.toString()));
    }

    /** Reads a request and may set response headers. An exception closes the connection. */
    public interface Handler {
        Response handle(HttpExchange exchange) throws IOException;
    }

    public interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    public record Response(int status, Map<String, String> headers, long sizeBytes, Body body) {
        public static Response of(int status, Map<String, String> headers, byte[] body) {
            return new Response(status, headers, body.length, out -> out.write(body));
        }

        public static Response text(int status, String type, String text) {
            return of(status, Map.of("Content-Type", type), text.getBytes(StandardCharsets.UTF_8));
        }

        public static Response json(int status, String json) {
            return text(status, "application/json", json);
        }

        public static Response empty(int status) {
            return of(status, Map.of(), new byte[0]);
        }
    }

    public enum ClientCertificate {
        NONE,
        OPTIONAL,
        REQUIRED
    }

    public static final class Builder {
        private final InetSocketAddress address;
        private @Nullable HttpsConfigurator tls;
        private Duration responseTimeout = RESPONSE_TIMEOUT;

        private Builder(InetSocketAddress address) {
            this.address = address;
        }

        public Builder tls(SSLContext context, ClientCertificate clients) {
            SSLParameters parameters = context.getDefaultSSLParameters();
            parameters.setWantClientAuth(clients == ClientCertificate.OPTIONAL);
            if (clients == ClientCertificate.REQUIRED) {
                parameters.setNeedClientAuth(true);
            }
            tls = new HttpsConfigurator(context) {
                @Override
                public void configure(HttpsParameters connection) {
                    connection.setSSLParameters(parameters);
                }
            };
            return this;
        }

        /** Sets how long a client may take to read a response. The handler's own time does not count. */
        public Builder responseTimeout(Duration timeout) {
            responseTimeout = timeout;
            return this;
        }

        /** Starts listening. A request goes to the handler with the longest prefix of its path. */
        public SmallHttpServer start(Map<String, Handler> handlers) throws IOException {
            HttpServer server =
                    tls == null ? HttpServer.create(address, BACKLOG) : HttpsServer.create(address, BACKLOG);
            if (server instanceof HttpsServer secure) {
                secure.setHttpsConfigurator(tls);
            }
            SmallHttpServer started = new SmallHttpServer(server, responseTimeout);
            handlers.forEach(started::serve);
            server.setExecutor(started.threads);
            server.start();
            return started;
        }
    }

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;
    private final Duration responseTimeout;

    private SmallHttpServer(HttpServer server, Duration responseTimeout) {
        this.server = server;
        this.responseTimeout = responseTimeout;
    }

    public static Builder at(InetSocketAddress address) {
        return new Builder(address);
    }

    /** Returns the certificate that the client of a TLS server presented. It may have expired since the handshake. */
    public static Optional<X509Certificate> clientCertificate(HttpExchange exchange) {
        try {
            return Optional.of(
                    (X509Certificate) ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException _) {
            return Optional.empty();
        }
    }

    public void serve(String prefix, Handler handler) {
        server.createContext(prefix, exchange -> {
            try (exchange) {
                send(exchange, handler.handle(exchange));
            }
        });
    }

    /** A separate thread writes, so that the timeout interrupts only the write, which closes the connection. */
    private void send(HttpExchange exchange, Response response) throws IOException {
        Future<?> sent = threads.submit(() -> {
            response.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(response.status(), response.sizeBytes() == 0 ? -1 : response.sizeBytes());
            // The JDK counts a failed connection against the limit until an exception reaches it.
            try (OutputStream out = exchange.getResponseBody()) {
                response.body().writeTo(out);
            }
            return null;
        });
        try {
            sent.get(responseTimeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            sent.cancel(true);
            throw new IOException("the response was not sent", e);
        }
    }

    public InetSocketAddress address() {
        return server.getAddress();
    }

    /** Aborts open requests, and releases the port and the threads. */
    @Override
    public void close() {
        // The JDK cannot close a TLS connection while a thread is blocked in a write to it.
        threads.shutdownNow();
        server.stop(0);
        try {
            threads.awaitTermination(MAX_CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
