// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.machines.input.UserData;

/** Writes the files of cloud-init's NoCloud data source. QEMU presents their folder as a read-only FAT disk. */
final class Seed {
    static final String FOLDER = "seed";

    private Seed() {}

    static void write(RunnerConfig config, PodFiles files) throws IOException {
        byte[] userData = "#cloud-config\n{}\n".getBytes(UTF_8);
        if (Files.exists(files.at(RunnerPod.USER_DATA))) {
            userData = Files.readAllBytes(files.at(RunnerPod.USER_DATA));
            UserData.check(userData, config.image());
        }
        ObjectNode metadata = JsonNodeFactory.instance
                .objectNode()
                .put("instance-id", config.instanceId())
                .put("local-hostname", config.name());
        // Key comments are dropped, so that the tiny guest can extract the keys without a JSON parser.
        config.sshKeys().stream()
                .map(key -> key.strip().replaceFirst("^(\\S+ \\S+).*", "$1"))
                .forEach(metadata.putArray("public-keys")::add);
        Path folder = Files.createDirectories(files.scratch(FOLDER));
        Files.writeString(folder.resolve("meta-data"), metadata.toString());
        Files.write(folder.resolve("user-data"), userData);
    }
}
