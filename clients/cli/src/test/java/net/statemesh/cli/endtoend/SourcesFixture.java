// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Projects in folders, and a zone that has a registry. */
abstract class SourcesFixture extends EndToEndFixture {
    static void useRegistry(String address) {
        Config config =
                Config.fromKubeconfig(zone.folder().resolve("kubeconfig").toFile());
        config.setClientKeyAlgo("EC");
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            client.configMaps()
                    .inNamespace("statemesh-system")
                    .withName("zone")
                    .edit(settings ->
                            settings.edit().addToData("registry", address).build());
        }
    }

    /** @param pathsAndTexts in turns */
    final Path project(String name, String... pathsAndTexts) throws IOException {
        Path project = Files.createDirectories(home.resolve(name));
        for (int i = 0; i < pathsAndTexts.length; i += 2) {
            Path file = project.resolve(pathsAndTexts[i]);
            Files.createDirectories(file.getParent());
            Files.writeString(file, pathsAndTexts[i + 1]);
        }
        return project;
    }

    final JsonNode json(String... arguments) throws IOException {
        Run run =
                run(Stream.concat(Stream.of(arguments), Stream.of("-o", "json")).toArray(String[]::new));
        assertThat(run.code()).as(run.err()).isZero();
        return new ObjectMapper().readTree(run.out());
    }
}
