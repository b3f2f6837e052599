// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import net.statemesh.contracts.AbiValues;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.payments.PaymentErrors;

/** A deployed contract. */
public record Contract(Chain chain, Address address, Artifact artifact) {
    public Call call(String function, Object... arguments) {
        return artifact.call(address, artifact.abi().call(function, arguments));
    }

    /** Calls a view that has one result. */
    public AbiValues view(String function, Object... arguments) {
        return artifact.abi().view(this::output, function, arguments).only();
    }

    private Bytes output(Bytes input) {
        Bytes output = chain.simulate(Address.ZERO, artifact.call(address, input));
        if (output.isEmpty()) {
            throw PaymentErrors.error(
                    PaymentErrors.WRONG_CHAIN,
                    "The chain has no contract at " + address + ".",
                    "check the address and the JSON-RPC URL");
        }
        return output;
    }
}
