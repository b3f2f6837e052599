// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.state;

import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.type.Word;

/**
 * The persistent state of an account, except its storage.
 *
 * @param nonce unsigned
 * @param balance in wei
 * @param codeHash {@link Keccak256#EMPTY} without code
 */
public record Account(long nonce, Word balance, Word codeHash) {
    public static final Account EMPTY = new Account(0, Word.ZERO, Keccak256.EMPTY);

    /** Applies the definition of EIP-161. */
    public boolean isEmpty() {
        return nonce == 0 && balance.isZero() && codeHash.equals(Keccak256.EMPTY);
    }
}
