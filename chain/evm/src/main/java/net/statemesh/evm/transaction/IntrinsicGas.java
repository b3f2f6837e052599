// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.transaction;

import net.statemesh.evm.interpreter.GasSchedule;
import net.statemesh.evm.type.Fork;

/** Computes the gas that a transaction costs before any code runs. */
public final class IntrinsicGas {
    private IntrinsicGas() {}

    public static long of(Transaction transaction) {
        long gas = GasSchedule.TRANSACTION;
        byte[] data = transaction.data().shared();
        for (byte each : data) {
            gas += each == 0 ? GasSchedule.DATA_ZERO_BYTE : GasSchedule.DATA_BYTE;
        }
        if (transaction.to().isEmpty()) {
            gas += GasSchedule.CREATE + GasSchedule.INIT_CODE_WORD * GasSchedule.words(data.length);
        }
        for (AccessListEntry entry : transaction.accessList()) {
            gas += GasSchedule.ACCESS_LIST_ADDRESS
                    + GasSchedule.ACCESS_LIST_SLOT * entry.slots().size();
        }
        return gas + GasSchedule.AUTHORIZATION * transaction.authorizations().size();
    }

    /** Returns the least gas that the transaction is charged after refunds (EIP-7623), which is zero before Osaka. */
    public static long floor(Transaction transaction, Fork fork) {
        if (!fork.includes(Fork.OSAKA)) {
            return 0;
        }
        long gas = GasSchedule.TRANSACTION;
        for (byte each : transaction.data().shared()) {
            gas += each == 0 ? GasSchedule.FLOOR_ZERO_BYTE : GasSchedule.FLOOR_BYTE;
        }
        return gas;
    }
}
