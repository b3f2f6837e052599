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
 * A transaction of EIP-1559 that is not signed yet.
 *
 * @param maxPriorityFeePerGas in wei
 * @param maxFeePerGas in wei
 * @param to empty to create a contract
 * @param value in wei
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

    /** The bytes that {@link TransactionReader} reads and {@code eth_sendRawTransaction} takes. */
    public Bytes sign(SigningKey key) {
        return with(key.sign(Keccak256.hash(TransactionType.DYNAMIC_FEE.envelope(fields().toList()))));
    }

    /** The same with a signature from elsewhere. */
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
