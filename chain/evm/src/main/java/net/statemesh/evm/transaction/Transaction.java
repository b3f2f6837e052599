// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.transaction;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * A transaction, which is not validated on construction. {@link SenderChecks} and the executor validate it.
 *
 * @param chainId empty for legacy transactions without EIP-155
 * @param nonce unsigned
 * @param maxPriorityFeePerGas in wei; the gas price for types without dynamic fees
 * @param maxFeePerGas in wei; the gas price for types without dynamic fees
 * @param gasLimit unsigned; a block allows at most 2^63 - 1
 * @param to empty to create a contract
 * @param maxFeePerBlobGas in wei; zero except for {@link TransactionType#BLOB}
 * @param yParity 0 or 1
 * @param authorizations empty except for {@link TransactionType#SET_CODE}
 */
public record Transaction(
        TransactionType type,
        OptionalLong chainId,
        long nonce,
        Word maxPriorityFeePerGas,
        Word maxFeePerGas,
        long gasLimit,
        Optional<Address> to,
        Word value,
        Bytes data,
        List<AccessListEntry> accessList,
        Word maxFeePerBlobGas,
        List<Word> blobHashes,
        int yParity,
        Word r,
        Word s,
        Word signingHash,
        Word hash,
        List<Authorization> authorizations) {
    /** EIP-4844. */
    public static final long GAS_PER_BLOB = 1 << 17;

    public Transaction {
        accessList = List.copyOf(accessList);
        blobHashes = List.copyOf(blobHashes);
        authorizations = List.copyOf(authorizations);
    }

    /** A transaction without authorizations. */
    public Transaction(
            TransactionType type,
            OptionalLong chainId,
            long nonce,
            Word maxPriorityFeePerGas,
            Word maxFeePerGas,
            long gasLimit,
            Optional<Address> to,
            Word value,
            Bytes data,
            List<AccessListEntry> accessList,
            Word maxFeePerBlobGas,
            List<Word> blobHashes,
            int yParity,
            Word r,
            Word s,
            Word signingHash,
            Word hash) {
        this(
                type,
                chainId,
                nonce,
                maxPriorityFeePerGas,
                maxFeePerGas,
                gasLimit,
                to,
                value,
                data,
                accessList,
                maxFeePerBlobGas,
                blobHashes,
                yParity,
                r,
                s,
                signingHash,
                hash,
                List.of());
    }

    /** Returns an unsigned legacy transaction, for calls, estimates and replays that supply the sender separately. */
    public static Transaction unsigned(
            long chainId, long nonce, Word gasPrice, long gasLimit, Optional<Address> to, Word value, Bytes data) {
        return new Transaction(
                TransactionType.LEGACY,
                OptionalLong.of(chainId),
                nonce,
                gasPrice,
                gasPrice,
                gasLimit,
                to,
                value,
                data,
                List.of(),
                Word.ZERO,
                List.of(),
                0,
                Word.ONE,
                Word.ONE,
                Word.ZERO,
                Word.ZERO);
    }

    /** Returns the unsigned gas limit. */
    public BigInteger gasLimitNumber() {
        return Word.of(gasLimit).toBigInteger();
    }

    public long blobGas() {
        return GAS_PER_BLOB * blobHashes.size();
    }
}
