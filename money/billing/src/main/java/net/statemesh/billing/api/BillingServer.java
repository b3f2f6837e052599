// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.ClientCertificate;
import net.statemesh.identity.Subject;
import net.statemesh.machine.Json;
import net.statemesh.payments.settle.Settlement.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the API over HTTPS. */
public final class BillingServer implements AutoCloseable {
    private static final int MAX_BODY_BYTES = 8 << 10;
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

    private final Routes routes;
    private final SmallHttpServer server;

    /** @param tls has the server's certificate, and trusts the zone CA for client certificates */
    public BillingServer(InetSocketAddress address, SSLContext tls, Routes routes) throws IOException {
        this.routes = routes;
        server =
                SmallHttpServer.at(address).tls(tls, ClientCertificate.OPTIONAL).start(Map.of("/", this::serve));
    }

    private SmallHttpServer.Response serve(HttpExchange exchange) throws IOException {
        Response response = respond(exchange);
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        return SmallHttpServer.Response.json(response.status(), response.json());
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
                Json.tree(Map.of(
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
                : SmallHttpServer.clientCertificate(exchange).flatMap(BillingServer::subject);
        return new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getRawPath(),
                query,
                new String(body, UTF_8),
                token,
                certificate);
    }

    private static Optional<Subject> subject(X509Certificate leaf) {
        try {
            leaf.checkValidity();
            return Optional.of(Subject.of(leaf));
        } catch (CertificateException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
