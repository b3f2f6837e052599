// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** Calls to {@link SystemContracts#FAUCET}. */
public final class FaucetCalls {
    private static final Abi ABI = new Abi(SystemContracts.FAUCET);

    private FaucetCalls() {}

    /** Once, at genesis, from {@link SystemContracts#SYSTEM}: what a recipient gets, and how long it waits for the next time. */
    public static Bytes initialize(Word amountWei, long intervalSeconds) {
        return ABI.call("initialize", amountWei, intervalSeconds);
    }

    /** Anybody's, for anybody. */
    public static Bytes drip(Address to) {
        return ABI.call("drip", to);
    }
}
