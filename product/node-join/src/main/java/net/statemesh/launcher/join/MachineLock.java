// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import net.statemesh.api.error.StateMeshException;

/** Held while a machine joins or leaves; the kernel lets go of it with the process. */
record MachineLock(FileChannel channel) implements AutoCloseable {
    private static final Path FILE = Path.of("/run/statemesh-node.lock");

    static MachineLock take() throws IOException {
        FileChannel channel = FileChannel.open(FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            throw new StateMeshException(
                    JoinErrors.BUSY,
                    "another command is joining or leaving on this machine.",
                    List.of("it holds " + FILE),
                    List.of("wait for it to finish, or stop it"));
        }
        return new MachineLock(channel);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
