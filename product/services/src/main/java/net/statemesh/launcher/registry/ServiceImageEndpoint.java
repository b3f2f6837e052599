// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.image.OnDemandImages;
import net.statemesh.zone.image.ServiceImages;

/** Serves {@code /service-images/NAME} to authenticated users. It shares the token service's listener. */
record ServiceImageEndpoint(ImageAuthorizer authorizer, OnDemandImages images) {
    static final String PATH = "/service-images/";

    Response serve(HttpExchange exchange, Optional<Subject> certificate) {
        JsonNode response = respond(exchange, certificate);
        return Response.json(response.path("code").asInt(200), response.toString());
    }

    private JsonNode respond(HttpExchange exchange, Optional<Subject> certificate) {
        String token = Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), "")
                .replaceFirst("^Bearer ", "");
        try {
            if (authorizer.authenticate(certificate, "", token).isEmpty()) {
                return status(401, "Unauthorized");
            }
        } catch (StateMeshException _) {
            return status(503, "The API server cannot authenticate the request now.");
        }
        String name = exchange.getRequestURI().getPath().substring(PATH.length());
        if (!images.has(name)) {
            return status(404, "The zone has no service image with this name.");
        }
        // Clients poll, so they need no notification.
        return switch (images.find(name, () -> {})) {
            case ServiceImages.Ready(String image) ->
                JsonNodeFactory.instance.objectNode().put("image", image);
            case ServiceImages.Preparing() -> status(202, "The zone is preparing the service image '" + name + "'.");
            case ServiceImages.Failed(String message) -> status(503, message);
        };
    }

    private static JsonNode status(int code, String message) {
        return JsonNodeFactory.instance.objectNode().put("code", code).put("message", message);
    }
}
