// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreeTest {
    @TempDir
    Path folder;

    @Test
    void removalDoesNotFollowLinks() throws IOException {
        Path outside = Files.createDirectory(folder.resolve("outside"));
        Path kept = Files.writeString(outside.resolve("file"), "kept");
        Path inner = Files.createDirectories(folder.resolve("tree/inner"));
        Files.writeString(inner.resolve("file"), "removed");
        Files.createSymbolicLink(inner.resolve("link"), outside);

        FileTree.remove(folder.resolve("tree"));

        assertThat(FileTree.entries(folder)).containsExactly(outside);
        assertThat(kept).hasContent("kept");
    }

    @Test
    void missingFolderCountsAsEmpty() throws IOException {
        Path missing = folder.resolve("missing");

        FileTree.remove(missing);

        assertThat(FileTree.entries(missing)).isEmpty();
    }
}
