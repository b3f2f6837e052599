// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.wire.AuthConfig;

/** Reads registry credentials from {@code kubernetes.io/dockerconfigjson} Secrets. */
final class PullCredentials {
    private PullCredentials() {}

    private record Entry(RegistryPattern place, AuthConfig credentials) {}

    /** Returns the credentials that match an image, longest path first. Malformed Secrets are ignored. */
    static List<AuthConfig> of(String image, List<Map<String, byte[]>> secrets) {
        ImageName name = ImageName.of(image);
        return secrets.stream()
                .flatMap(secret -> entries(secret).properties().stream())
                .map(e -> new Entry(RegistryPattern.of(e.getKey()), config(e.getValue())))
                .filter(entry -> entry.place().matches(name))
                .sorted(Comparator.comparingInt(entry -> -entry.place().path().length()))
                .map(Entry::credentials)
                .toList();
    }

    private static JsonNode entries(Map<String, byte[]> secret) {
        return Stream.of(
                        read(secret.get(".dockerconfigjson")).map(config -> config.path("auths")),
                        read(secret.get(".dockercfg")))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseGet(Json::object);
    }

    /**
     * Omits the server address, because the runtime would withhold the password if it spelled the registry differently.
     */
    private static AuthConfig config(JsonNode entry) {
        String token = entry.path("identitytoken").asText("");
        if (!token.isEmpty()) {
            return AuthConfig.newBuilder().setIdentityToken(token).build();
        }
        String[] both = decoded(entry.path("auth").asText("")).split(":", 2);
        return both.length == 2
                ? AuthConfig.newBuilder()
                        .setUsername(both[0])
                        .setPassword(both[1])
                        .build()
                : AuthConfig.newBuilder()
                        .setUsername(entry.path("username").asText(""))
                        .setPassword(entry.path("password").asText(""))
                        .build();
    }

    private static String decoded(String auth) {
        try {
            return new String(Base64.getDecoder().decode(auth), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    private static Optional<JsonNode> read(byte @org.jspecify.annotations.Nullable [] json) {
        try {
            return json == null ? Optional.empty() : Optional.of(Json.standard().readTree(json));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
