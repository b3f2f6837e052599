// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import org.jspecify.annotations.Nullable;

/**
 * All that a build server needs to deploy one application, as one word for its store of secrets.
 *
 * @param authority PEM of who signs the API server's certificate; null: one that everybody trusts
 * @param tlsName that the API server's certificate has; null: the one in its address
 * @param publicAuthority the same for the routers
 * @param expires RFC 3339
 * @param bearer of a service account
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

    /** With the version of its form; scanners for leaked secrets can look for it. */
    private static final String PREFIX = "statemesh1_";

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Ignores white space, and what a shell leaves of a file's byte order mark. No error repeats any of the text. */
    public static DeployToken read(String text) {
        String word = text.replaceAll("^\\uFFFD+|[\\s\\h\\uFEFF]", "");
        if (!word.startsWith(PREFIX)) {
            throw unreadable("it does not begin with " + PREFIX);
        }
        try {
            DeployToken token =
                    JSON.readValue(Base64.getUrlDecoder().decode(word.substring(PREFIX.length())), DeployToken.class);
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
                        .encodeToString(JSON.valueToTree(this).toString().getBytes(StandardCharsets.UTF_8));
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
