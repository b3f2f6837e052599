// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.outside;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortableKubeconfigTest {
    @TempDir
    Path folder;

    @Test
    void whatIsNamedRelativeToTheFileIsInItsCopy() throws IOException {
        Files.writeString(folder.resolve("ca.crt"), "authority");
        Files.writeString(folder.resolve("me.key"), "key");
        JsonNode copy = copy("""
                clusters: [{name: c, cluster: {server: "https://example.net", certificate-authority: ca.crt}}]
                users:
                - {name: u, user: {client-certificate-data: bWU=, client-key: ./me.key}}
                - {name: t, user: {tokenFile: tokens/t}}
                - {name: p, user: {exec: {apiVersion: v1, command: ./login, args: [a/b]}}}
                - {name: q, user: {exec: {apiVersion: v1, command: aws}}}
                current-context: c
                """);

        JsonNode cluster = copy.at("/clusters/0/cluster");
        assertThat(text(cluster.path("certificate-authority-data"))).isEqualTo("authority");
        assertThat(cluster.has("certificate-authority")).isFalse();
        assertThat(cluster.path("server").asText()).isEqualTo("https://example.net");
        assertThat(text(copy.at("/users/0/user/client-key-data"))).isEqualTo("key");
        assertThat(text(copy.at("/users/0/user/client-certificate-data"))).isEqualTo("me");
        assertThat(copy.at("/users/1/user/tokenFile").asText())
                .isEqualTo(folder.resolve("tokens/t").toString());
        assertThat(copy.at("/users/2/user/exec/command").asText())
                .isEqualTo(folder.resolve("login").toString());
        assertThat(copy.at("/users/3/user/exec/command").asText()).isEqualTo("aws");
        assertThat(copy.path("current-context").asText()).isEqualTo("c");
    }

    private JsonNode copy(String kubeconfig) throws IOException {
        Path file = Files.writeString(folder.resolve("config"), kubeconfig);
        return new YAMLMapper().readTree(PortableKubeconfig.of(file));
    }

    private static String text(JsonNode base64) throws IOException {
        return new String(base64.binaryValue(), StandardCharsets.UTF_8);
    }
}
