// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.identity.Subject;
import net.statemesh.machine.Json;

/** Serves {@code /image-usage/PROJECT} to those who may see the project's applications. */
record ImageUsageEndpoint(ImageAuthorizer authorizer, ImageQuotas quotas) {
    static final String PATH = "/image-usage/";

    Response serve(HttpExchange exchange, Optional<Subject> certificate) throws IOException {
        String token = Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), "")
                .replaceFirst("^Bearer ", "");
        String project = exchange.getRequestURI().getPath().substring(PATH.length());
        try {
            if (!(authorizer.authenticate(certificate, "", token).orElse(null) instanceof Caller.User user)) {
                return status(401, "Unauthorized");
            }
            return Hostnames.isDnsLabel(project)
                            && authorizer.review(user, "list", ApiGroup.GROUP, "applications", project, "")
                    ? Response.json(200, quotas.usage(project).toString())
                    : status(403, "You may not see the images of this project.");
        } catch (StateMeshException _) {
            return status(503, "The API server cannot authorize the request now.");
        }
    }

    private static Response status(int code, String message) {
        return Response.json(
                code, Json.object().put("code", code).put("message", message).toString());
    }
}
