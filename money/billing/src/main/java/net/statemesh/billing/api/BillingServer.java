// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.Subject;
import net.statemesh.payments.settle.Settlement.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the API over HTTPS. */
public final class BillingServer implements AutoCloseable {
    private static final int MAX_BODY_BYTES = 8 << 10;
    private static final int MAX_CONNECTIONS = 512;
    private static final int MAX_REQUEST_SECONDS = 30;
    private static final int MAX_RESPONSE_SECONDS = 180;
    private static final String BEARER = "Bearer ";
    private static final Map<ErrorCode, Integer> STATUS = Map.of(
            BillingErrors.NOT_AUTHENTICATED,
            401,
            BillingErrors.FORBIDDEN,
            403,
            BillingErrors.NOT_FOUND,
            404,
            BillingErrors.UNAVAILABLE,
            503);
    private static final Logger LOG = LoggerFactory.getLogger(BillingServer.class);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Routes routes;
    private final HttpsServer server;

    /** @param tls has the server's certificate, and trusts the zone CA for client certificates */
    public BillingServer(InetSocketAddress address, SSLContext tls, Routes routes) throws IOException {
        this.routes = routes;
        Map.of(
                        "jdk.httpserver.maxConnections",
                        MAX_CONNECTIONS,
                        "sun.net.httpserver.maxReqTime",
                        MAX_REQUEST_SECONDS,
                        "sun.net.httpserver.maxRspTime",
                        MAX_RESPONSE_SECONDS,
                        "sun.net.httpserver.nodelay",
                        true)
                .forEach((name, value) -> System.getProperties().putIfAbsent(name, value.toString()));
        SSLParameters optionalCertificate = tls.getDefaultSSLParameters();
        optionalCertificate.setWantClientAuth(true);
        server = HttpsServer.create(address, 0, "/", this::serve);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters connection) {
                connection.setSSLParameters(optionalCertificate);
            }
        });
        server.setExecutor(threads);
        server.start();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = respond(exchange);
            byte[] json = response.json().getBytes(UTF_8);
            exchange.getResponseHeaders()
                    .putAll(Map.of("Content-Type", List.of("application/json"), "Cache-Control", List.of("no-store")));
            exchange.sendResponseHeaders(response.status(), json.length);
            exchange.getResponseBody().write(json);
        }
    }

    private Response respond(HttpExchange exchange) throws IOException {
        try {
            return routes.respond(read(exchange));
        } catch (RuntimeException e) {
            if (e instanceof StateMeshException known
                    && (known.code().kind() == ErrorKind.USER || STATUS.containsKey(known.code()))) {
                return error(known);
            }
            LOG.warn("event=request-failed path={}", exchange.getRequestURI().getRawPath(), e);
            return error(Routes.unavailable(
                    "The billing service could not complete the request. Its database may be unavailable."));
        }
    }

    private static Response error(StateMeshException e) {
        return new Response(
                STATUS.getOrDefault(e.code(), 400),
                Request.JSON
                        .valueToTree(Map.of(
                                "code",
                                e.code().code(),
                                "message",
                                e.sentence(),
                                "evidence",
                                e.evidence(),
                                "next",
                                e.next()))
                        .toString());
    }

    private static Request read(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new StateMeshException(
                    BillingErrors.INVALID,
                    "The body is larger than " + MAX_BODY_BYTES + " bytes.",
                    List.of(),
                    List.of());
        }
        Map<String, String> query = Stream.of(
                        Objects.toString(exchange.getRequestURI().getQuery(), "")
                                .split("&"))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (_, last) -> last));
        Optional<String> token = Optional.ofNullable(
                        exchange.getRequestHeaders().getFirst("Authorization"))
                .filter(header -> header.startsWith(BEARER))
                .map(header -> header.substring(BEARER.length()));
        // A browser sends a client certificate also with the requests of other sites.
        Optional<Subject> certificate = exchange.getRequestHeaders().containsKey("Origin")
                ? Optional.empty()
                : certificate((HttpsExchange) exchange);
        return new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getRawPath(),
                query,
                new String(body, UTF_8),
                token,
                certificate);
    }

    private static Optional<Subject> certificate(HttpsExchange exchange) {
        try {
            X509Certificate leaf = (X509Certificate) exchange.getSSLSession().getPeerCertificates()[0];
            leaf.checkValidity();
            return Optional.of(Subject.of(leaf));
        } catch (SSLPeerUnverifiedException | CertificateException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
