// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneFolders;
import net.statemesh.machine.LockFile;

/** Lets one command at a time change a local zone. */
public final class ZoneLock implements AutoCloseable {
    private final Closeable lock;

    private ZoneLock(Closeable lock) {
        this.lock = lock;
    }

    public static ZoneLock take(ZoneFolder folder) throws IOException {
        ZoneFolders.ensure(folder);
        return new ZoneLock(LockFile.take(
                folder.commandLock(),
                () -> new StateMeshException(
                        LauncherErrors.ZONE_BUSY,
                        "another statemesh command is starting or stopping the zone in " + folder.root() + ".",
                        List.of("it holds " + folder.commandLock()),
                        List.of("wait until it has finished, then try again"))));
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
