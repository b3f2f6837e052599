// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.cli.CommandEntry;
import net.statemesh.contracts.RegistryEntry.Kind;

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
                leaf("send", "Send a transfer or a contract call, and wait until it is final.", Send::new),
                keys(),
                leaf("stake", "Create a validator, or add stake to one.", Stake::new),
                leaf("unstake", "Start to take stake out of a validator.", StakeCommands.Unstake::new),
                leaf(
                        "withdraw",
                        "Pay out unstaked funds whose delay has passed, and list the others.",
                        StakeCommands.Withdraw::new),
                leaf("claim", "Pay out your staking rewards.", StakeCommands.Claim::new),
                leaf("reactivate", "Make a deactivated validator electable again.", StakeCommands.Reactivate::new),
                leaf("change-signer", "Replace the signer key of a validator.", ChangeSigner::new),
                regions(),
                zones(),
                tower(),
                CommandEntry.group(
                        "bond",
                        "Manage the bond with which a node applied to an open zone.",
                        leaf("return", "Withdraw a bond, or give notice if it is still held.", ReturnBond::new)));
    }

    private static CommandEntry keys() {
        return CommandEntry.group(
                "keys",
                "Create and inspect the keys of accounts and validators.",
                leaf("new", "Create a key in an encrypted keystore, and print its address.", KeyCommands.New::new),
                leaf("show", "Print the address of a key.", KeyCommands.Show::new),
                leaf("encrypt", "Copy a key into a new encrypted keystore.", KeyCommands.Encrypt::new),
                leaf(
                        "prove",
                        "Prove possession of a signer key, for an owner on another machine.",
                        KeyCommands.Prove::new));
    }

    private static CommandEntry regions() {
        return CommandEntry.group(
                "regions",
                "Manage the regions in the chain's registry.",
                leaf("list", "List the regions.", session -> new ListEntries(session, Kind.REGION)),
                leaf("create", "Register a region.", session -> new EditEntry.Region(session, true)),
                leaf(
                        "update",
                        "Change a region, or offer it to another owner.",
                        session -> new EditEntry.Region(session, false)),
                leaf(
                        "accept",
                        "Accept the ownership of a region.",
                        session -> new OwnershipCommands.AcceptEntry(session, Kind.REGION)));
    }

    private static CommandEntry zones() {
        return CommandEntry.group(
                "zones",
                "Manage the zones in the chain's registry, and admit their nodes.",
                leaf("list", "List the zones.", session -> new ListEntries(session, Kind.ZONE)),
                leaf("create", "Register a zone.", session -> new EditEntry.Zone(session, true)),
                leaf(
                        "update",
                        "Change a zone, or offer it to another owner.",
                        session -> new EditEntry.Zone(session, false)),
                leaf(
                        "accept",
                        "Accept the ownership of a zone.",
                        session -> new OwnershipCommands.AcceptEntry(session, Kind.ZONE)),
                leaf("admit", "Allow a node to build a tower in your zone.", AdmissionCommands.Admit::new),
                leaf("revoke", "Withdraw a node's admission.", AdmissionCommands.Revoke::new),
                leaf(
                        "attest",
                        "Attest which nodes are in service, so that their towers earn.",
                        AttestationCommands.Attest::new),
                leaf(
                        "attester",
                        "Let another key attest the service of your zone's nodes.",
                        AttestationCommands.Appoint::new),
                CommandEntry.leaf(
                        "delegate", "Let another key admit the nodes of your zone.", AdmissionCommands.Delegate::new));
    }

    private static CommandEntry tower() {
        return CommandEntry.group(
                "tower",
                "Manage the ownership of a Time Tower.",
                leaf(
                        "offer",
                        "Offer a tower's rewards and bond to another account.",
                        OwnershipCommands.OfferTower::new),
                leaf("accept", "Accept the ownership of a tower.", OwnershipCommands.AcceptTower::new),
                leaf(
                        "retire",
                        "Deregister a tower whose machine is gone, and recover its bond.",
                        OwnershipCommands.RetireTower::new));
    }
}
