// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.Optional;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.Json;
import net.statemesh.console.http.Permits;
import net.statemesh.console.zone.ZoneAccess;

/**
 * Finds out who sent a request. The cookie counts only from the console's own pages. The API server reviews the token
 * each time, so the console needs no list of revoked logins.
 */
public final class Authenticator {
    static final String COOKIE = "__Host-statemesh";

    private static final String BEARER = "Bearer ";
    private static final int MAX_REVIEWS = 16;

    private final Permits reviews = new Permits(MAX_REVIEWS, "logins");
    private final ZoneAccess zone;
    private final InstantSource clock;

    public Authenticator(ZoneAccess zone, InstantSource clock) {
        this.clock = clock;
        this.zone = zone;
    }

    public Caller require(Exchange exchange) {
        return find(exchange)
                .orElseThrow(() -> LoginErrors.error(
                        LoginErrors.NOT_SIGNED_IN,
                        "You are not signed in, or your login has expired or was revoked.",
                        "sign in again"));
    }

    public Optional<Caller> find(Exchange exchange) {
        String authorization = exchange.header("Authorization");
        Optional<String> token = authorization.startsWith(BEARER)
                ? Optional.of(authorization.substring(BEARER.length()))
                : exchange.cookie(COOKIE).filter(_ -> Origins.isOwn(exchange, zone.origin()));
        return token.flatMap(this::verify);
    }

    Optional<Caller> verify(String token) {
        return Caller.claimedBy(token).filter(this::isValid);
    }

    boolean isValid(Caller caller) {
        // An API server accepts a token for up to a minute after its expiry.
        if (!caller.expires().isAfter(clock.instant())) {
            return false;
        }
        ObjectNode review =
                Json.object().put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenReview");
        review.putObject("spec").put("token", caller.token());
        JsonNode status = reviews.call(() -> zone.own().create("/apis/authentication.k8s.io/v1/tokenreviews", review))
                .path("status");
        return status.path("authenticated").asBoolean()
                && status.at("/user/username").asText().equals(caller.username());
    }

    boolean may(Caller caller, JsonNode attributes) {
        ObjectNode review =
                Json.object().put("apiVersion", "authorization.k8s.io/v1").put("kind", "SubjectAccessReview");
        ObjectNode spec =
                review.putObject("spec").put("user", caller.username()).set("resourceAttributes", attributes);
        spec.putArray("groups")
                .add("system:authenticated")
                .add("system:serviceaccounts")
                .add("system:serviceaccounts:" + caller.namespace());
        return zone.own()
                .create("/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
                .at("/status/allowed")
                .asBoolean();
    }
}
