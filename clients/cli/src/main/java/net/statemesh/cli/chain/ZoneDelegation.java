// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.Abi;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.RegistryEntry.Kind;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.evm.Artifact;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Contract;
import net.statemesh.payments.evm.Transactor;

/** The contract that holds a zone's registry entry for its owner. Its address follows from the owner and the zone's name. */
record ZoneDelegation(Address owner, String zone) {
    private static final Artifact ARTIFACT = Artifact.load(ContractsV2.class, "ZoneDelegation");

    Address address() {
        return Transactor.addressOf(creation(), Abi.hash(zone));
    }

    boolean holds(RegistryEntry entry) {
        return entry.owner().equals(address());
    }

    /** Moves the entry into the contract and names the delegate. It sends only what is missing, so it resumes after an interruption. */
    void delegateTo(Sender sender, Address delegate) {
        RegistryEntry entry = sender.state()
                .registry()
                .find(Kind.ZONE, zone)
                .filter(found -> found.owner().equals(owner) || holds(found))
                .orElseThrow(() -> new StateMeshException(
                        ChainErrors.REFUSED,
                        "The account " + owner + " owns no zone named '" + zone + "'.",
                        "statemesh chain zones list"));
        Transactor account = Transactor.shared(new Chain(sender.client()::exchange), sender.signer());
        Contract contract = new Contract(account.chain(), account.deploy(creation(), Abi.hash(zone)), ARTIFACT);
        // The delegate comes first, because a contract that has held the entry before may still name an earlier one.
        if (!contract.view("delegate").asAddress().equals(delegate)) {
            account.send(contract.call("setDelegate", delegate));
        }
        if (!holds(entry)) {
            sender.call(ContractsV2.REGISTRY, RegistryCalls.offerOwnership(Kind.ZONE, zone, address()));
            account.send(contract.call("multicall", List.of(RegistryCalls.acceptOwnership(Kind.ZONE, zone))));
        }
    }

    private Call creation() {
        return ARTIFACT.creation("(address)", owner);
    }
}
