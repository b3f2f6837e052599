// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.UserNames;
import net.statemesh.console.http.Json;

/**
 * The holder of a token. {@link #claimedBy} only reads the token; {@link Authenticator} verifies it.
 *
 * @param account the name of the service account
 * @param login the name of the Secret to which the token is bound; empty for the credentials from {@code users add}
 */
public record Caller(String token, String account, boolean administrator, String login, Instant expires) {
    private static final Pattern JWT = Pattern.compile("[\\w-]{1,1024}\\.([\\w-]{1,4096})\\.[\\w-]{1,2048}");

    /**
     * Returns empty unless the token claims to be a user's or the administrator's. The console is not a gateway for
     * other service accounts.
     */
    static Optional<Caller> claimedBy(String token) {
        Matcher parts = JWT.matcher(token);
        if (!parts.matches()) {
            return Optional.empty();
        }
        JsonNode claims;
        try {
            claims = Json.MAPPER.readTree(Base64.getUrlDecoder().decode(parts.group(1)));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
        JsonNode kubernetes = claims.path("kubernetes.io");
        String namespace = kubernetes.path("namespace").asText();
        String account = kubernetes.at("/serviceaccount/name").asText();
        boolean administrator =
                namespace.equals(SystemNames.NAMESPACE) && account.equals(ConsoleNames.ADMINISTRATOR_ACCOUNT);
        long expires = Math.clamp(claims.path("exp").asLong(), 0, Instant.MAX.getEpochSecond());
        return administrator || namespace.equals(UserNames.NAMESPACE)
                ? Optional.of(new Caller(
                        token,
                        account,
                        administrator,
                        kubernetes.at("/secret/name").asText(),
                        Instant.ofEpochSecond(expires)))
                : Optional.empty();
    }

    public String name() {
        return UserNames.display(username());
    }

    /** Returns the name that the API server uses. */
    String username() {
        return "system:serviceaccount:" + namespace() + ":" + account;
    }

    String namespace() {
        return administrator ? SystemNames.NAMESPACE : UserNames.NAMESPACE;
    }

    @Override
    public String toString() {
        return "Caller[" + name() + "]";
    }
}
