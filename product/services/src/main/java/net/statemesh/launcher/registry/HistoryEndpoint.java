// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.prometheus.MetricsHistory;

/** Serves {@code /history/PROJECT/APPLICATION/SECONDS} to callers who may read the project's pod metrics. It shares the token service's listener. */
final class HistoryEndpoint {
    static final String PATH = "/history/";

    private static final Pattern REQUEST = Pattern.compile(PATH + "([a-z0-9-]{1,63})/([a-z0-9-]{1,63})/([0-9]{1,9})");
    private static final int MAX_CONCURRENT_REQUESTS = 4;

    private final Semaphore requests = new Semaphore(MAX_CONCURRENT_REQUESTS);
    private final ImageAuthorizer authorizer;
    private final MetricsHistory history;

    HistoryEndpoint(ImageAuthorizer authorizer, MetricsHistory history) {
        this.authorizer = authorizer;
        this.history = history;
    }

    Response serve(HttpExchange exchange, Optional<Subject> certificate) {
        JsonNode response = limited(exchange, certificate);
        return Response.json(response.path("code").asInt(200), response.toString());
    }

    private JsonNode limited(HttpExchange exchange, Optional<Subject> certificate) {
        if (!requests.tryAcquire()) {
            return failure(429, "too many metrics queries are running");
        }
        try {
            return respond(exchange, certificate);
        } catch (IOException | StateMeshException e) {
            return failure(503, "the metrics history is unavailable: " + e.getMessage());
        } finally {
            requests.release();
        }
    }

    private JsonNode respond(HttpExchange exchange, Optional<Subject> certificate) throws IOException {
        Matcher request = REQUEST.matcher(exchange.getRequestURI().getPath());
        if (!request.matches()) {
            return failure(400, "The path must be " + PATH + "PROJECT/APPLICATION/SECONDS");
        }
        String token = Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), "")
                .replaceFirst("^Bearer ", "");
        if (!(authorizer.authenticate(certificate, "", token).orElse(null) instanceof Caller.User user)) {
            return failure(401, "Unauthorized");
        }
        return authorizer.review(user, "list", "metrics.k8s.io", "pods", request.group(1), "")
                ? history.read(request.group(1), request.group(2), Long.parseLong(request.group(3)))
                : failure(403, "'" + user.name() + "' may not read the metrics of project '" + request.group(1) + "'");
    }

    private static JsonNode failure(int status, String message) {
        return JsonNodeFactory.instance.objectNode().put("code", status).put("message", message);
    }
}
