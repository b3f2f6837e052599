// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** Encodes a payer's calls to {@link ContractsV3#BONDS}. */
public final class BondCalls {
    static final Abi ABI = new Abi(ContractsV3.BONDS);

    private BondCalls() {}

    /**
     * Adds the call's value, which may be zero, to the bond, and makes it {@link Bond#isLocked locked}.
     *
     * @param nonce from {@link BondViews#nonceOf}
     */
    public static Bytes lock(long chainId, Address payer, String zone, SigningKey nodeKey, long nonce) {
        Word binding = Abi.digest(
                "(uint256,address,address,bytes32,uint64)",
                chainId,
                ContractsV3.BONDS.address(),
                payer,
                Abi.hash(zone),
                nonce);
        return ABI.call("lock", zone, nodeKey.address(), Signatures.ofDigest(nodeKey, binding));
    }

    /** Starts the notice period, which is seven days while the zone admits the key and otherwise five minutes. */
    public static Bytes giveNotice(String zone, Address nodeKey) {
        return ABI.call("giveNotice", zone, nodeKey);
    }

    public static Bytes withdraw(String zone, Address nodeKey) {
        return ABI.call("withdraw", zone, nodeKey);
    }
}
