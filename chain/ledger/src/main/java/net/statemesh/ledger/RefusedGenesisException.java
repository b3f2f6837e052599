// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger;

import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/** Thrown when a system call of the genesis block fails. */
public final class RefusedGenesisException extends IllegalArgumentException {
    private final transient Address contract;
    private final transient Bytes output;

    RefusedGenesisException(Address contract, HaltReason halt, Bytes output) {
        super("the genesis cannot set up its contracts: " + halt + ", " + output);
        this.contract = contract;
        this.output = output;
    }

    public Address contract() {
        return contract;
    }

    public Bytes output() {
        return output;
    }
}
