// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.access.LoginRequest;
import net.statemesh.cli.access.Secrets;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.Json;
import net.statemesh.console.zone.ZoneAccess;

/** Passes a login from the CLI to a browser through a link, and from a browser to the CLI through an approval. */
record Handovers(ZoneAccess zone, Authenticator authenticator, Issuer issuer, SingleUse singleUse) {
    private static final int CODE_BYTES = 24;

    /** The code is in the fragment, which browsers send to no server and routers cannot log. */
    ObjectNode createLink(Caller caller) {
        String code = Secrets.random(CODE_BYTES);
        singleUse.deposit(linkKey(code), issuer.derive(caller, Issuer.BROWSER, "link"));
        return Json.object()
                .put("url", zone.origin() + "/#/signin?link=" + code)
                .put("user", caller.name())
                .put(
                        "expires",
                        singleUse
                                .clock()
                                .instant()
                                .plus(SingleUse.LIFETIME)
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString());
    }

    /** Any page can send a browser to a link, so a link does not silently replace another user's login. */
    Caller followLink(Exchange exchange) {
        JsonNode request = exchange.smallJson();
        String key = linkKey(Json.text(request, "code"));
        Caller login = singleUse.peek(key).filter(authenticator::isValid).orElseThrow(Handovers::invalidLink);
        Optional<Caller> other = authenticator
                .find(exchange)
                .filter(present -> !present.username().equals(login.username()));
        if (other.isPresent() && !request.path("replace").asBoolean()) {
            throw LoginErrors.error(
                    ClientErrors.CONFLICT,
                    "You are signed in as " + other.get().name() + ", but this link signs in as " + login.name() + ".");
        }
        if (!singleUse.claim(key)) {
            throw invalidLink();
        }
        return login;
    }

    void approveCli(Exchange exchange) {
        Caller caller = authenticator.require(exchange);
        JsonNode body = exchange.smallJson();
        LoginRequest request = new LoginRequest(Json.text(body, "request"));
        if (!request.hasCode(Json.text(body, "code"))) {
            throw LoginErrors.error(
                    ConsoleErrors.INVALID, "This is not the code that statemesh login shows for this request.");
        }
        Caller login = issuer.derive(caller, Issuer.CLI, "browser");
        if (!singleUse.deposit(cliKey(request), login)) {
            issuer.revoke(login);
            throw LoginErrors.error(
                    ClientErrors.CONFLICT, "This request was already approved.", "run statemesh login again");
        }
        exchange.sendNoContent();
    }

    /** Responds with 202 until the request is approved. Nothing is stored before that. */
    void redeemCli(Exchange exchange) {
        String key = cliKey(LoginRequest.ofVerifier(Json.text(exchange.smallJson(), "verifier")));
        singleUse
                .peek(key)
                .filter(authenticator::isValid)
                .filter(_ -> singleUse.claim(key))
                .ifPresentOrElse(login -> exchange.send(credentials(login)), () -> exchange.send(202, Json.object()));
    }

    private ObjectNode credentials(Caller login) {
        ObjectNode credentials = Json.object()
                .put("name", login.name())
                .put("zone", zone.settings().name())
                .put("expires", login.expires().toString())
                .put("bearer", login.token());
        zone.config()
                .publicApi()
                .ifPresent(server -> credentials
                        .put("server", server.toString())
                        .put("authority", zone.own().who().authorityPem()));
        return credentials;
    }

    private static String linkKey(String code) {
        return "link " + code;
    }

    private static String cliKey(LoginRequest request) {
        return "cli " + request.id();
    }

    private static StateMeshException invalidLink() {
        return LoginErrors.error(
                LoginErrors.REFUSED, "This link was already used, or has expired.", "statemesh console");
    }
}
