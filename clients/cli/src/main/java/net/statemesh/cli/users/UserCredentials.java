// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a user needs to log in, encoded as one unencrypted word. Only {@link #read} validates the fields, and
 * it does not check the expiry.
 *
 * @param authority the CA of the API server's certificate, in PEM; null for a publicly trusted one
 * @param tlsName the name in the API server's certificate; null for the host of {@code server}
 * @param publicAuthority the CA of the router's certificates, in PEM; null for a publicly trusted one
 * @param expires RFC 3339
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record UserCredentials(
        String name,
        String zone,
        URI server,
        @Nullable String authority,
        @Nullable String tlsName,
        @Nullable String publicAuthority,
        String expires,
        String bearer) {
    /** Includes the format's version. Secret scanners can search for it. */
    private static final String PREFIX = "statemesh_user1_";

    /** Ignores white space, which mail programs insert. No error repeats any part of the text. */
    static UserCredentials read(String text) {
        String word = text.replaceAll("[\\s\\uFEFF]", "");
        if (!word.startsWith(PREFIX)) {
            throw unreadable(
                    word.startsWith("statemesh1_")
                            ? "it is a deploy token, which belongs in " + DeployToken.VARIABLE
                            : word.isEmpty() ? "it is empty" : "it does not begin with " + PREFIX);
        }
        UserCredentials read;
        try {
            read = Json.standard()
                    .readValue(Base64.getUrlDecoder().decode(word.substring(PREFIX.length())), UserCredentials.class);
        } catch (IOException | IllegalArgumentException _) {
            throw unreadable("it is truncated or damaged");
        }
        if (read == null || !read.isComplete()) {
            throw unreadable("a field is missing or invalid");
        }
        return read;
    }

    /** The two names become part of a path, and the token part of a header. */
    private boolean isComplete() {
        return Stream.of(name, zone, server, expires, bearer).allMatch(Objects::nonNull)
                && Hostnames.isDnsLabel(name)
                && Hostnames.isDnsLabel(zone)
                && "https".equals(server.getScheme())
                && server.getHost() != null
                && bearer.matches("[!-~]+");
    }

    private static StateMeshException unreadable(String why) {
        return new StateMeshException(
                UserErrors.CREDENTIALS,
                "The input is not a user's credentials: " + why + ".",
                List.of(),
                List.of("statemesh login < FILE, where FILE holds the whole output of statemesh users add"));
    }

    String text() {
        byte[] json = Json.tree(this).toString().getBytes(StandardCharsets.UTF_8);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(json);
    }

    Kubeconfig identity() {
        return new Kubeconfig(server, name, authority, null, null, bearer, new Kubeconfig.Route(true, tlsName, null));
    }

    /** A kubeconfig file, in JSON, that kubectl and Helm can use too. */
    String kubeconfig(String namespace) {
        ObjectNode file =
                Json.object().put("apiVersion", "v1").put("kind", "Config").put("current-context", zone);
        ObjectNode cluster =
                file.putArray("clusters").addObject().put("name", zone).putObject("cluster");
        cluster.put("server", server.toString());
        if (authority != null) {
            cluster.put("certificate-authority-data", authority.getBytes(StandardCharsets.US_ASCII));
        }
        if (tlsName != null) {
            cluster.put("tls-server-name", tlsName);
        }
        file.putArray("users").addObject().put("name", name).putObject("user").put("token", bearer);
        file.putArray("contexts")
                .addObject()
                .put("name", zone)
                .putObject("context")
                .put("cluster", zone)
                .put("user", name)
                .put("namespace", namespace);
        return file.toPrettyString() + "\n";
    }

    @Override
    public String toString() {
        return "UserCredentials[" + name + " in " + zone + "]";
    }
}
