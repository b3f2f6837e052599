// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import net.statemesh.machine.AtomicFile;

/** Writes files atomically, and reports failures with this module's error code. */
final class IdentityFiles {
    private IdentityFiles() {}

    static void write(Path file, byte[] content, Set<PosixFilePermission> permissions) {
        try {
            AtomicFile.write(file, content, permissions);
        } catch (IOException e) {
            throw IdentityErrors.unwritable(file, e);
        }
    }
}
