// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import net.statemesh.cli.Session;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.directory.ZoneRegistry;
import picocli.CommandLine.Mixin;

/** Mixin: {@code --rpc}, for commands that use the registry of regions and zones. */
public final class RegistryOption {
    @Mixin
    private final ChainOption chain = new ChainOption();

    public ChainClient client(Session session) {
        return chain.client(session);
    }

    public ZoneRegistry read(Session session) {
        return ZoneRegistry.read(ChainState.at(client(session)));
    }
}
