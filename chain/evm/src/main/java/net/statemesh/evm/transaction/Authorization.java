// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.transaction;

import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/**
 * An account's signed permission to run the code of a contract as its own (EIP-7702). An invalid one is skipped, and
 * its transaction stays valid.
 *
 * @param chainId zero for every chain
 * @param address the contract, or the zero address to clear the delegation
 * @param nonce of the signing account, unsigned
 * @param yParity 0 to 255, of which only 0 and 1 can be valid
 */
public record Authorization(Word chainId, Address address, long nonce, int yParity, Word r, Word s) {
    private static final byte[] MAGIC = {5};

    /** Returns the hash that the account signs. */
    public Word signingHash() {
        return Keccak256.hash(
                new RlpWriter().encoded(MAGIC).list(signedFields()).toBytes());
    }

    /** Appends this authorization to an authorization list. */
    public void encode(RlpWriter list) {
        list.list(signedFields().number(yParity).number(r).number(s));
    }

    private RlpWriter signedFields() {
        return new RlpWriter().number(chainId).text(address.toBytes()).number(nonce);
    }
}
