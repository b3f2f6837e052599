// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import net.statemesh.cli.Session;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import picocli.CommandLine.Mixin;

/** A command that calls version 2 of the system contracts. */
abstract class ContractCommand extends ResultCommand {
    @Mixin
    final AccountKey key = new AccountKey();

    @Mixin
    private final ChainOption chain = new ChainOption();

    ContractCommand(Session session) {
        super(session);
    }

    /** Checks the chain before it asks for a password. A call to a contract that is not installed would succeed without an effect. */
    Sender sender() {
        ChainClient client =
                ChainState.at(chain.client(session)).requireRegistry().node();
        return new Sender(session, client, key.read(session));
    }
}
