// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.launcher.chain.NetworkConnection;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.join.PublicChain;

/** Connects joining and leaving to the chain of a network file. */
record NetworkFileChain(ControlProgress progress) implements PublicChain {
    private static final Path SCRATCH = NodePaths.MACHINE.data().resolve("join-sync");

    @Override
    public <T> T use(Path network, Optional<String> rpc, PublicChain.Work<T> work)
            throws IOException, InterruptedException {
        try (NetworkConnection connection = new NetworkConnection(network, SCRATCH, progress)) {
            return work.run(connection.open(rpc));
        }
    }
}
