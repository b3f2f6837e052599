// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.outside;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/**
 * A kubeconfig that works wherever it is copied to: it holds the certificates and keys that the original names by their paths, which are
 * relative to its folder ({@code kubectl config view --flatten}).
 */
final class PortableKubeconfig {
    private static final YAMLMapper YAML = new YAMLMapper();

    private final Path folder;

    private PortableKubeconfig(Path folder) {
        this.folder = folder;
    }

    static byte[] of(Path file) throws IOException {
        JsonNode content = YAML.readTree(Files.readAllBytes(file));
        PortableKubeconfig portable =
                new PortableKubeconfig(file.toAbsolutePath().resolveSibling(""));
        for (JsonNode entry : content.path("clusters")) {
            portable.embed(entry.path("cluster"), "certificate-authority");
        }
        for (JsonNode entry : content.path("users")) {
            portable.embed(entry.path("user"), "client-certificate");
            portable.embed(entry.path("user"), "client-key");
            portable.resolve(entry.path("user"), "tokenFile");
            if (entry.at("/user/exec/command").asText().contains("/")) {
                portable.resolve(entry.at("/user/exec"), "command");
            }
        }
        return YAML.writeValueAsBytes(content);
    }

    /** Content that is there already counts more than a path. */
    private void embed(JsonNode entry, String field) throws IOException {
        if (entry instanceof ObjectNode object && object.hasNonNull(field)) {
            Path file = folder.resolve(object.remove(field).asText());
            if (object.path(field + "-data").asText().isEmpty()) {
                object.put(field + "-data", Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
            }
        }
    }

    /** What changes while it is used, or is a program, stays a file. */
    private void resolve(JsonNode entry, String field) {
        if (entry instanceof ObjectNode object && object.hasNonNull(field)) {
            object.put(
                    field,
                    folder.resolve(object.get(field).asText()).normalize().toString());
        }
    }
}
