// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.client.ChainClient;

/** Reaches a network's chain without the mesh, which a machine lacks before it has joined and after it has left. */
public interface PublicChain {
    /** The work that needs the chain. */
    interface Work<T> {
        T run(ChainClient chain) throws IOException, InterruptedException;
    }

    /** Connects for the duration of the work. A given {@code rpc} replaces the addresses in the network file. */
    <T> T use(Path network, Optional<String> rpc, Work<T> work) throws IOException, InterruptedException;
}
