// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.ConsoleClient;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.SelfReviews;

/** Creates and deletes projects through the console, for a user who lacks the permission to do so directly. */
record SelfServiceProjects(ConsoleClient console, String token) {
    /**
     * Returns empty for an administrator or without a token, and if the console is unreachable or offers no
     * self-service projects.
     */
    static Optional<SelfServiceProjects> find(Session session, ApiClient api) {
        String token = api.who().token();
        if (token == null || new SelfReviews(api).may("create", "projects", "", "")) {
            return Optional.empty();
        }
        ConsoleClient console = ConsoleClient.of(api, session.context().publicAuthority());
        try {
            return console.call("GET", "/api/zone", null).hasNonNull("selfService")
                    ? Optional.of(new SelfServiceProjects(console, token))
                    : Optional.empty();
        } catch (StateMeshException _) {
            return Optional.empty(); // The API server's refusal then says what to do.
        }
    }

    /** Deletes a self-service project through the console, which checks the owner. */
    static void delete(Session session, ApiClient api, String name) {
        ConsoleClient.of(api, session.context().publicAuthority())
                .call("DELETE", "/api/projects/" + name, api.who().token());
    }

    JsonNode create(String name) {
        return console.call(
                "POST",
                "/api/projects",
                token,
                JsonNodeFactory.instance.objectNode().put("name", name));
    }
}
