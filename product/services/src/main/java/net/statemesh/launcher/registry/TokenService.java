// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.image.OnDemandImages;
import net.statemesh.launcher.prometheus.MetricsHistory;

/** Exchanges a client certificate of the zone CA, or a token of the zone's API, for a short-lived registry token. */
public final class TokenService implements AutoCloseable {
    public static final String PATH = "/token";
    public static final String ISSUER = "statemesh";

    /** The least that the protocol allows. The registry adds a minute for clock skew. */
    private static final Duration USER_LIFETIME = Duration.ofMinutes(1);

    /** containerd does not renew a token during a pull. */
    private static final Duration POD_LIFETIME = Duration.ofMinutes(30);

    /** Further requests wait, up to the limit on connections. */
    private static final int MAX_CONCURRENT_REVIEWS = 8;

    private static final int MAX_CONNECTIONS = 1024;
    private static final int MAX_REQUEST_SECONDS = 30;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Logger LOG = Logger.getLogger(TokenService.class.getName());

    private final ImageAuthorizer authorizer;
    private final TokenSigner signer;
    private final Clock clock;
    private final Semaphore reviews = new Semaphore(MAX_CONCURRENT_REVIEWS, true);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpsServer server;

    /**
     * Starts listening.
     *
     * @param tls has the server's certificate and trusts the zone CA for client certificates
     * @param signingKey its certificate is the only one in the registry's {@code rootcertbundle}
     * @param api may create TokenReviews and SubjectAccessReviews, and get pods
     * @param registry host and port, as image names have them
     */
    public TokenService(
            InetSocketAddress address, SSLContext tls, Identity signingKey, ApiClient api, String registry, Clock clock)
            throws IOException {
        this.authorizer = new ImageAuthorizer(api, registry);
        this.signer = new TokenSigner(signingKey);
        this.clock = clock;
        // The JDK's server takes its limits only from system properties.
        System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", Integer.toString(MAX_CONNECTIONS));
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", Integer.toString(MAX_REQUEST_SECONDS));
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
        server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = tls.getDefaultSSLParameters();
                parameters.setWantClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        });
        server.setExecutor(threads);
        server.createContext(PATH, this::serve);
        server.start();
    }

    /** Also serves the metrics history, whose callers have the same credentials. */
    public void serveHistory(MetricsHistory history) {
        HistoryEndpoint endpoint = new HistoryEndpoint(authorizer, history);
        server.createContext(HistoryEndpoint.PATH, exchange -> endpoint.serve(exchange, certificate(exchange)));
    }

    /** Also lets users request the zone's service images. */
    public void serveImages(OnDemandImages images) {
        ServiceImageEndpoint endpoint = new ServiceImageEndpoint(authorizer, images);
        server.createContext(ServiceImageEndpoint.PATH, exchange -> {
            reviews.acquireUninterruptibly();
            try {
                endpoint.serve(exchange, certificate(exchange));
            } finally {
                reviews.release();
            }
        });
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private record Response(int status, ObjectNode body) {
        /** In the registry's own error format, which clients print. */
        static Response error(int status, String code, String message) {
            ObjectNode body = JSON.createObjectNode();
            body.putArray("errors").addObject().put("code", code).put("message", message);
            return new Response(status, body);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = respond(exchange);
            byte[] body = JSON.writeValueAsBytes(response.body());
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Response respond(HttpExchange exchange) throws IOException {
        if (!List.of("GET", "POST").contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", "GET, POST");
            return Response.error(405, "UNSUPPORTED", "the method must be GET or POST");
        }
        TokenRequest request;
        try {
            request = TokenRequest.read(exchange);
        } catch (IllegalArgumentException e) {
            return Response.error(400, "UNSUPPORTED", String.valueOf(e.getMessage()));
        }
        reviews.acquireUninterruptibly();
        try {
            return authorizer
                    .authenticate(certificate(exchange), request.username(), request.password())
                    .map(caller -> issue(caller, request.scopes()))
                    .orElseGet(() ->
                            Response.error(401, "UNAUTHORIZED", "the credentials are missing, expired or revoked"));
        } catch (StateMeshException e) {
            LOG.log(Level.WARNING, "event=registry-token-not-issued reason=\"{0}\"", e.sentence());
            return Response.error(503, "UNAVAILABLE", "the API server cannot authorize the request now");
        } finally {
            reviews.release();
        }
    }

    /** By the protocol, a caller without permission gets a token without that scope, and the registry denies the request. */
    private Response issue(Caller caller, List<Scope> wanted) {
        List<Scope> granted = new ArrayList<>();
        for (Scope scope : wanted) {
            Scope allowed = authorizer.authorize(caller, scope);
            if (!allowed.actions().isEmpty()) {
                granted.add(allowed);
            }
            if (!allowed.equals(scope)) {
                LOG.log(
                        Level.INFO,
                        "event=registry-access-denied user={0} name={1} wanted={2} granted={3}",
                        new Object[] {caller.name(), scope.name(), scope.actions(), allowed.actions()});
            }
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Duration lifetime = caller instanceof Caller.Pod ? POD_LIFETIME : USER_LIFETIME;
        String token = signer.sign(caller.name(), granted, now, lifetime);
        return new Response(
                200,
                JSON.createObjectNode()
                        .put("token", token)
                        .put("access_token", token)
                        .put("expires_in", lifetime.toSeconds())
                        .put("issued_at", now.toString()));
    }

    /** A connection can outlive its certificate, so the validity is checked for each request. */
    private Optional<Subject> certificate(HttpExchange exchange) {
        try {
            X509Certificate leaf =
                    (X509Certificate) ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0];
            return leaf.getNotAfter().toInstant().isBefore(clock.instant())
                    ? Optional.empty()
                    : Optional.of(Subject.of(leaf));
        } catch (SSLPeerUnverifiedException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
