// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/** Reads {@link ContractsV3#BONDS} in one state of the chain. */
public final class BondViews {
    private final UnaryOperator<Bytes> contract;

    /** Takes a function from a call's input to its output, which must always read the same block. */
    public BondViews(UnaryOperator<Bytes> contract) {
        this.contract = contract;
    }

    public Optional<Bond> bondOf(String zone, Address nodeKey) {
        AbiValues out = BondCalls.ABI.view(contract, "bondOf", zone, nodeKey);
        Optional<Instant> returnableAt = Optional.of(out.get("returnableAt").asLong())
                .filter(seconds -> seconds != 0)
                .map(Instant::ofEpochSecond);
        return Optional.of(
                        new Bond(out.get("payer").asAddress(), out.get("amount").asWord(), returnableAt))
                .filter(bond -> !bond.payer().equals(Address.ZERO));
    }

    /** The number that the key must sign in its next {@link BondCalls#lock}. */
    public long nonceOf(Address nodeKey) {
        return BondCalls.ABI.view(contract, "nonceOf", nodeKey).only().asLong();
    }
}
