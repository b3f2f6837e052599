// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import net.statemesh.node.cri.SandboxLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SandboxesTest {
    @TempDir
    private Path folder;

    @Test
    void version1OpensWithoutTheInterfacesThatAreGone() throws IOException {
        Path file = Files.writeString(folder.resolve("sandboxes.json"), """
                {"version": 1, "sandboxes": [
                  {"id": "a", "podUid": "1", "link": {"name": "vetha", "mac": "m", "address": "10.32.32.2", "namespace": "n"}},
                  {"id": "b", "podUid": "2", "link": {"name": "vethb", "mac": "m", "address": "10.32.32.3", "namespace": "n"}}]}
                """);

        assertThat(new Sandboxes(file, "vetha"::equals).links())
                .isEqualTo(Map.of("1", new SandboxLink("vetha", "m", "10.32.32.2", "n")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{\"version\": 1}", "{\"version\": 2, \"sandboxes\": []}"})
    void anUnreadableFileIsNotTakenForAnEmptyNode(String content) throws IOException {
        Path file = Files.writeString(folder.resolve("sandboxes.json"), content);

        assertThatThrownBy(() -> new Sandboxes(file, _ -> true)).hasMessageContaining(file + " cannot be read");
    }
}
