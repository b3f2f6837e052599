// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a CI system needs to deploy one application, encoded as a single string for its secret store. The
 * string is not encrypted or signed. This class checks only its form and expiry; the API server verifies the bearer
 * token.
 *
 * @param authority the API server's CA as PEM, or null for a publicly trusted CA
 * @param tlsName the name in the API server's certificate, or null for the host of its URL
 * @param publicAuthority the routers' CA as PEM, or null for a publicly trusted CA
 * @param expires an RFC 3339 timestamp
 * @param bearer a service account token
 */
public record DeployToken(
        String name,
        String project,
        URI server,
        @Nullable String authority,
        @Nullable String tlsName,
        @Nullable String publicAuthority,
        String expires,
        String bearer) {
    public static final String VARIABLE = "STATEMESH_TOKEN";

    /** Includes the format version. Scanners for leaked secrets can search for it. */
    private static final String PREFIX = "statemesh1_";

    /** Parses a token, ignoring white space and the remains of a byte order mark. Errors never quote the token. */
    public static DeployToken read(String text) {
        String word = text.replaceAll("^\\uFFFD+|[\\s\\h\\uFEFF]", "");
        if (!word.startsWith(PREFIX)) {
            throw unreadable("it does not begin with " + PREFIX);
        }
        try {
            DeployToken token = Json.standard()
                    .readValue(Base64.getUrlDecoder().decode(word.substring(PREFIX.length())), DeployToken.class);
            if (token == null
                    || Stream.of(token.name, token.project, token.server, token.expires, token.bearer)
                            .anyMatch(Objects::isNull)) {
                throw unreadable("a part of it is missing");
            }
            return token;
        } catch (IOException | IllegalArgumentException _) {
            throw unreadable("it is cut off or changed");
        }
    }

    private static StateMeshException unreadable(String why) {
        return new StateMeshException(
                ClientErrors.TOKEN,
                VARIABLE + " is not a deploy token: " + why + ".",
                List.of(),
                List.of("copy the whole output of statemesh tokens create"));
    }

    public String text() {
        return PREFIX
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(Json.tree(this).toString().getBytes(StandardCharsets.UTF_8));
    }

    public Kubeconfig identity(Instant now) {
        if (now.toString().compareTo(expires) > 0) {
            throw new StateMeshException(
                    ClientErrors.TOKEN,
                    "The deploy token '" + name + "' expired at " + expires + ".",
                    List.of(),
                    List.of("statemesh tokens revoke " + name, "statemesh tokens create " + name + " --app NAME"));
        }
        return new Kubeconfig(
                server, "token:" + name, authority, null, null, bearer, new Kubeconfig.Route(true, tlsName, null));
    }

    @Override
    public String toString() {
        return "DeployToken[" + project + "/" + name + "]";
    }
}
