// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.LockFile;

/** Lets one command at a time join or leave on this machine. */
record MachineLock(Closeable lock) implements AutoCloseable {
    private static final Path FILE = Path.of("/run/statemesh-node.lock");

    static MachineLock take() throws IOException {
        return new MachineLock(LockFile.take(
                FILE,
                () -> new StateMeshException(
                        JoinErrors.BUSY,
                        "another command is joining or leaving on this machine.",
                        List.of("it holds " + FILE),
                        List.of("wait for it to finish, or stop it"))));
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
