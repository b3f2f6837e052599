// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.ClientCertificate;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.images.ImageErrors;
import net.statemesh.launcher.image.OnDemandImages;
import net.statemesh.launcher.prometheus.MetricsHistory;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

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

    private static final Logger LOG = Logger.getLogger(TokenService.class.getName());

    private final ImageAuthorizer authorizer;
    private final TokenSigner signer;
    private final Clock clock;
    private final Semaphore reviews = new Semaphore(MAX_CONCURRENT_REVIEWS, true);
    private final SmallHttpServer server;
    private final @Nullable ImageQuotas quotas;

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
        this(address, tls, signingKey, api, registry, clock, null);
    }

    TokenService(
            InetSocketAddress address,
            SSLContext tls,
            Identity signingKey,
            ApiClient api,
            String registry,
            Clock clock,
            @Nullable ImageQuotas quotas)
            throws IOException {
        this.quotas = quotas;
        this.authorizer = new ImageAuthorizer(api, registry);
        this.signer = new TokenSigner(signingKey);
        this.clock = clock;
        server =
                SmallHttpServer.at(address).tls(tls, ClientCertificate.OPTIONAL).start(Map.of(PATH, this::respond));
        if (quotas != null) {
            ImageUsageEndpoint usage = new ImageUsageEndpoint(authorizer, quotas);
            server.serve(ImageUsageEndpoint.PATH, exchange -> {
                reviews.acquireUninterruptibly();
                try {
                    return usage.serve(exchange, certificate(exchange));
                } finally {
                    reviews.release();
                }
            });
        }
    }

    /** Also serves the metrics history, whose callers have the same credentials. */
    public void serveHistory(MetricsHistory history) {
        HistoryEndpoint endpoint = new HistoryEndpoint(authorizer, history);
        server.serve(HistoryEndpoint.PATH, exchange -> endpoint.serve(exchange, certificate(exchange)));
    }

    /** Also lets users request the zone's service images. */
    public void serveImages(OnDemandImages images) {
        ServiceImageEndpoint endpoint = new ServiceImageEndpoint(authorizer, images);
        server.serve(ServiceImageEndpoint.PATH, exchange -> {
            reviews.acquireUninterruptibly();
            try {
                return endpoint.serve(exchange, certificate(exchange));
            } finally {
                reviews.release();
            }
        });
    }

    public int port() {
        return server.address().getPort();
    }

    /** Uses the registry's own error format, which clients print. */
    private static Response error(int status, String code, String message) {
        ObjectNode body = Json.object();
        body.putArray("errors").addObject().put("code", code).put("message", message);
        return Response.json(status, body.toString());
    }

    private Response respond(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        if (!List.of("GET", "POST").contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", "GET, POST");
            return error(405, "UNSUPPORTED", "the method must be GET or POST");
        }
        TokenRequest request;
        try {
            request = TokenRequest.read(exchange);
        } catch (IllegalArgumentException e) {
            return error(400, "UNSUPPORTED", String.valueOf(e.getMessage()));
        }
        reviews.acquireUninterruptibly();
        try {
            Optional<Caller> caller =
                    authorizer.authenticate(certificate(exchange), request.username(), request.password());
            return caller.isPresent()
                    ? issue(caller.get(), request.scopes())
                    : error(401, "UNAUTHORIZED", "the credentials are missing, expired or revoked");
        } catch (StateMeshException e) {
            LOG.log(Level.WARNING, "event=registry-token-not-issued reason=\"{0}\"", e.sentence());
            return error(503, "UNAVAILABLE", "the API server cannot authorize the request now");
        } finally {
            reviews.release();
        }
    }

    /** By the protocol, a caller without permission gets a token without that scope, and the registry denies the request. */
    private Response issue(Caller caller, List<Scope> wanted) throws IOException {
        List<Scope> granted = new ArrayList<>();
        for (Scope scope : wanted) {
            Scope allowed = authorizer.authorize(caller, scope);
            Optional<String> refusal = lackOfSpace(allowed);
            if (refusal.isPresent()) {
                ObjectNode body = Json.object();
                body.putArray("errors")
                        .addObject()
                        .put("code", "DENIED")
                        .put("message", refusal.get())
                        .put("detail", ImageErrors.NO_SPACE.toString());
                return Response.json(403, body.toString());
            }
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
        return Response.json(
                200,
                Json.object()
                        .put("token", token)
                        .put("access_token", token)
                        .put("expires_in", lifetime.toSeconds())
                        .put("issued_at", now.toString())
                        .toString());
    }

    /** Shared repositories hold the zone's own images, which may use the reserve. */
    private Optional<String> lackOfSpace(Scope allowed) throws IOException {
        ImageRepository repository = new ImageRepository(allowed.name());
        return quotas == null || repository.isShared() || !allowed.actions().contains(Scope.PUSH)
                ? Optional.empty()
                : quotas.admit(repository.project());
    }

    /** A connection can outlive its certificate, so the validity is checked for each request. */
    private Optional<Subject> certificate(HttpExchange exchange) {
        try {
            return SmallHttpServer.clientCertificate(exchange)
                    .filter(leaf -> !leaf.getNotAfter().toInstant().isBefore(clock.instant()))
                    .map(Subject::of);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
