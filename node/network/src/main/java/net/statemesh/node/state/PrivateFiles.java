// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FileTree;
import org.jspecify.annotations.NullMarked;

/**
 * Files and folders that only the agent's user may read, unless the caller gives a mode. Failures are
 * {@link UncheckedIOException}.
 */
@NullMarked
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Creates a folder if necessary, and sets its mode to 0700. Missing parents get the default mode. */
    public static Path directory(Path path) {
        return directory(path, "rwx------");
    }

    public static Path directory(Path path, String mode) {
        try {
            Files.createDirectories(path);
            return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces a file atomically, with mode 0600. */
    public static void replace(Path path, byte[] content) {
        replace(path, content, AtomicFile.OWNER_ONLY);
    }

    public static void replace(Path path, byte[] content, Set<PosixFilePermission> permissions) {
        try {
            AtomicFile.replace(path, content, permissions);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes a folder recursively without following symbolic links. A missing folder is not an error. */
    public static void removeTree(Path root) {
        try {
            FileTree.remove(root);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
