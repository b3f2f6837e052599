// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.yaml.Encodings;
import net.statemesh.cli.yaml.YamlTree;
import org.jspecify.annotations.Nullable;

/**
 * A parsed kubeconfig v1 file. Unsupported fields that would change the identity, such as impersonation, are rejected
 * rather than ignored.
 */
record KubeconfigFile(Path file, JsonNode root) {
    private static final int MAX_BYTES = 1 << 20;
    private static final List<String> NOT_SUPPORTED =
            List.of("as", "as-uid", "as-groups", "as-user-extra", "auth-provider");

    static KubeconfigFile open(Path file) {
        String text;
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw unusable(file, "it is larger than " + MAX_BYTES + " bytes", null);
            }
            text = Encodings.text(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw unusable(file, "the file does not exist", e);
        } catch (IOException e) {
            throw unusable(
                    file, String.valueOf(e.getMessage()).lines().findFirst().orElse("unreadable"), e);
        }
        try {
            List<YamlTree> documents = YamlTree.parse(text, "it");
            JsonNode root = documents.isEmpty()
                    ? MissingNode.getInstance()
                    : documents.getFirst().value();
            return new KubeconfigFile(file, root);
        } catch (StateMeshException e) {
            throw unusable(file, e.sentence().replaceFirst("\\.$", ""), e);
        }
    }

    Kubeconfig current() {
        JsonNode context =
                named("contexts", root.path("current-context").asText()).path("context");
        JsonNode cluster = named("clusters", context.path("cluster").asText()).path("cluster");
        String userName = context.path("user").asText();
        JsonNode user = named("users", userName).path("user");
        for (String field : NOT_SUPPORTED) {
            if (user.hasNonNull(field)) {
                throw unusable(
                        "user '" + userName + "' has the field '" + field + "', which statemesh does not support");
            }
        }
        Kubeconfig.Route route = route(cluster);
        String token = user.hasNonNull("tokenFile")
                ? content(user.get("tokenFile").asText()).strip()
                : text(user, "token");
        String certificate = pem(user, "client-certificate");
        String key = pem(user, "client-key");
        if (user.path("exec").isObject() && token == null && certificate == null) {
            CredentialProgram.Credentials given = new CredentialProgram(file, user.get("exec"), cluster).run();
            token = given.token();
            certificate = given.certificatePem();
            key = given.keyPem();
        }
        return new Kubeconfig(
                server(cluster), userName, pem(cluster, "certificate-authority"), certificate, key, token, route);
    }

    private Kubeconfig.Route route(JsonNode cluster) {
        boolean verified = !cluster.path("insecure-skip-tls-verify").asBoolean();
        if (!verified
                && (cluster.hasNonNull("certificate-authority") || cluster.hasNonNull("certificate-authority-data"))) {
            throw unusable("it has a certificate-authority and insecure-skip-tls-verify, which contradict each other");
        }
        String proxy = text(cluster, "proxy-url");
        return new Kubeconfig.Route(
                verified,
                text(cluster, "tls-server-name"),
                proxy == null ? null : address("proxy-url", proxy, Set.of("http")));
    }

    private URI server(JsonNode cluster) {
        return address("server", cluster.path("server").asText(), Set.of("https", "http"));
    }

    private URI address(String field, String text, Set<String> schemes) {
        try {
            URI address = URI.create(text);
            if (address.getHost() != null && address.getUserInfo() == null && schemes.contains(address.getScheme())) {
                return address;
            }
        } catch (IllegalArgumentException e) {
            // The error below also covers malformed URIs.
        }
        String scheme = schemes.contains("https") ? "https" : "http";
        throw unusable(field + " is '" + text + "', but must have the form " + scheme + "://HOST:PORT");
    }

    private JsonNode named(String list, String name) {
        for (JsonNode entry : root.path(list)) {
            if (entry.path("name").asText().equals(name)) {
                return entry;
            }
        }
        throw unusable("it has no entry '" + name + "' in " + list);
    }

    /** Reads PEM from base64 in {@code <field>-data}, or from a file relative to the kubeconfig. */
    private @Nullable String pem(JsonNode node, String field) {
        String inline = text(node, field + "-data");
        if (inline != null) {
            try {
                return new String(Base64.getDecoder().decode(inline.replaceAll("\\s", "")), StandardCharsets.US_ASCII);
            } catch (IllegalArgumentException e) {
                throw unusable(file, field + "-data is not valid base64", e);
            }
        }
        String path = text(node, field);
        return path == null ? null : content(path);
    }

    private String content(String path) {
        Path target = file.toAbsolutePath().resolveSibling(path);
        try {
            return Encodings.text(Files.readAllBytes(target));
        } catch (IOException e) {
            throw unusable(file, "'" + target + "' cannot be read", e);
        }
    }

    /** Returns null for an empty string too, because installers leave such fields. */
    private static @Nullable String text(JsonNode node, String field) {
        String text = node.path(field).asText("");
        return text.isEmpty() ? null : text;
    }

    private StateMeshException unusable(String why) {
        return unusable(file, why, null);
    }

    static StateMeshException unusable(Path file, String why, @Nullable Throwable cause) {
        return new StateMeshException(
                ClientErrors.KUBECONFIG,
                "kubeconfig '" + file + "' cannot be used: " + why + ".",
                List.of(),
                List.of("statemesh up", "--data DIR of an existing zone"),
                cause);
    }
}
