// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/**
 * Remains for compatibility with earlier versions.
 *
 * @deprecated use {@link net.statemesh.machine.AtomicFile}
 */
@Deprecated(forRemoval = false)
public final class AtomicFile {
    public static final Set<PosixFilePermission> OWNER_ONLY = net.statemesh.machine.AtomicFile.OWNER_ONLY;
    public static final Set<PosixFilePermission> READABLE_BY_ALL = net.statemesh.machine.AtomicFile.READABLE_BY_ALL;

    private AtomicFile() {}

    public static void write(Path file, byte[] content, Set<PosixFilePermission> permissions) {
        IdentityFiles.write(file, content, permissions);
    }
}
