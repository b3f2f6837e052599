// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.cli.CommandEntry;

/** The group {@code chain}. */
public final class ChainCommands {
    private ChainCommands() {}

    public static CommandEntry group() {
        return CommandEntry.group(
                "chain",
                "Inspect the chain and send transactions.",
                leaf("status", "Show the latest block, the epoch and the health of the chain node.", Status::new),
                leaf("validators", "List the validators of this epoch and their voting weight.", ListValidators::new),
                leaf("block", "Show a block.", ShowBlock::new),
                leaf("tx", "Show a transaction and its result.", ShowTransaction::new),
                leaf("account", "Show an account's balance and nonce.", ShowAccount::new),
                leaf("send", "Send a transfer or a contract call, and wait until it is final.", Send::new));
    }
}
