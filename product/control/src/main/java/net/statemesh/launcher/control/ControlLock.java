// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.LockFile;

/** Lets one command or renewal at a time change a control machine. */
public final class ControlLock {
    private ControlLock() {}

    /** The lock file lies beside the zone folder, which may not exist yet. */
    public static Closeable take(ZoneFolder folder) throws IOException {
        Path file = folder.root().resolveSibling("control.lock");
        Files.createDirectories(file.resolveSibling(""));
        return LockFile.take(
                file,
                () -> new StateMeshException(
                        LauncherErrors.ZONE_BUSY,
                        "another command, a scheduled backup or maintenance is using this control machine.",
                        List.of("it holds " + file),
                        List.of("wait until it has finished, then try again")),
                PosixFilePermissions.asFileAttribute(AtomicFile.OWNER_ONLY));
    }
}
