// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.machine.FileTree;

/** A private temporary folder that is deleted recursively on close. */
public record WorkFolder(Path path) implements AutoCloseable {
    public static WorkFolder create() throws IOException {
        return new WorkFolder(Files.createTempDirectory("statemesh-build-"));
    }

    @Override
    public void close() throws IOException {
        FileTree.remove(path);
    }
}
