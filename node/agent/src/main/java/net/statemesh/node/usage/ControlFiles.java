// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.usage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Access to the cgroup file system. Only the kernel can create control files, so tests replace this interface. */
interface ControlFiles {
    ControlFiles KERNEL = new ControlFiles() {
        @Override
        public void make(Path group) throws IOException {
            Files.createDirectories(group);
        }

        @Override
        public void write(Path file, String value) throws IOException {
            Files.write(file, value.getBytes(StandardCharsets.US_ASCII), StandardOpenOption.WRITE);
        }
    };

    /** Creates a cgroup unless it exists. */
    void make(Path group) throws IOException;

    /** Throws if the file is missing or the kernel rejects the value. */
    void write(Path file, String value) throws IOException;
}
