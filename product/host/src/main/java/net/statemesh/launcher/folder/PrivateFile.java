// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.folder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import net.statemesh.identity.IdentityErrors;
import net.statemesh.machine.AtomicFile;

/** Files that only their owner may read, unless they are published; replaced as a whole. */
public final class PrivateFile {
    private PrivateFile() {}

    public static void write(Path file, String text) {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void write(Path file, byte[] content) {
        write(file, content, AtomicFile.OWNER_ONLY);
    }

    /** For all to read, such as the certificate of an authority. */
    public static void publish(Path file, String text) {
        write(file, text.getBytes(StandardCharsets.UTF_8), AtomicFile.READABLE_BY_ALL);
    }

    private static void write(Path file, byte[] content, Set<PosixFilePermission> permissions) {
        try {
            AtomicFile.write(file, content, permissions);
        } catch (IOException e) {
            throw IdentityErrors.unwritable(file, e);
        }
    }
}
