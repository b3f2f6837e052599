// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.transaction;

import java.util.Optional;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * An unsigned EIP-1559 transaction. Amounts are in wei.
 *
 * @param to empty to create a contract
 */
public record TransactionDraft(
        long chainId,
        long nonce,
        Word maxPriorityFeePerGas,
        Word maxFeePerGas,
        long gasLimit,
        Optional<Address> to,
        Word value,
        Bytes data) {
    private static final byte[] NOTHING = {};

    /** Returns the signed encoding for {@code eth_sendRawTransaction}. */
    public Bytes sign(SigningKey key) {
        return with(key.sign(Keccak256.hash(TransactionType.DYNAMIC_FEE.envelope(fields().toList()))));
    }

    /** Returns the encoding with an external signature. */
    public Bytes with(SigningKey.Signature signature) {
        return Bytes.wrap(TransactionType.DYNAMIC_FEE.envelope(fields().number(signature.yParity())
                .number(signature.r())
                .number(signature.s())
                .toList()));
    }

    private RlpWriter fields() {
        return new RlpWriter()
                .number(chainId)
                .number(nonce)
                .number(maxPriorityFeePerGas)
                .number(maxFeePerGas)
                .number(gasLimit)
                .text(to.map(Address::toBytes).orElse(NOTHING))
                .number(value)
                .text(data.shared())
                .list(new RlpWriter());
    }
}
