// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.Duration;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.cli.access.Tokens;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Json;
import net.statemesh.console.zone.Changes;
import net.statemesh.console.zone.ZoneAccess;

/** The deploy tokens of one project, which are managed with the caller's permissions. */
record TokenRoutes(ZoneAccess zone, Tokens tokens) {
    /** The console does not forward deploy tokens, so a zone without a public API server needs its address. */
    ObjectNode list() {
        return Json.items(tokens.all().stream().<JsonNode>map(Json.MAPPER::valueToTree))
                .put("server", zone.config().publicApi().map(URI::toString).orElse(null));
    }

    ObjectNode create(JsonNode request) {
        String name = Json.name(request, "name");
        String application = Json.name(request, "application");
        Duration valid = Duration.ofDays(Json.number(request, "days", TokenAccounts.MAX_DAYS));
        URI server = zone.config().publicApi().orElseGet(() -> server(request));
        if (exists(name)) {
            throw LoginErrors.error(
                    ClientErrors.CONFLICT,
                    "The project already has a token '" + name + "', which cannot be shown again.",
                    "choose another name, or revoke that token");
        }
        ObjectNode result = Json.object();
        Changes.complete(() -> {
            TokenAccounts.Issued issued = tokens.create(name, application, valid);
            DeployToken token = new DeployToken(
                    name,
                    tokens.project(),
                    server,
                    tokens.api().who().authorityPem(),
                    null,
                    zone.publicAuthority(),
                    issued.expires(),
                    issued.bearer());
            result.put("token", token.text()).put("expires", issued.expires());
        });
        return result;
    }

    void revoke(String name) {
        if (!exists(name)) {
            throw ConsoleErrors.notFound("such deploy token");
        }
        tokens.revoke(name);
    }

    private boolean exists(String name) {
        return tokens.all().stream().anyMatch(known -> known.name().equals(name));
    }

    /** The address is only written into the token. The console never connects to it. */
    private static URI server(JsonNode request) {
        String text = request.path("server").asText();
        if (!text.matches("https://[A-Za-z0-9][A-Za-z0-9.-]{0,252}(:\\d{1,5})?")) {
            throw ConsoleErrors.invalid("server", "the address of the zone's API server, as https://HOST[:PORT]");
        }
        return URI.create(text);
    }
}
