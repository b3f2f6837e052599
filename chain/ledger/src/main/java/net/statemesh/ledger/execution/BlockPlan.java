// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.execution;

import java.util.List;
import net.statemesh.evm.trie.MerkleTrie;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.block.Upgrade;
import net.statemesh.ledger.block.Withdrawal;
import org.jspecify.annotations.Nullable;

/**
 * The inputs from which the next block is built. Header values are not validated.
 *
 * @param baseFee in wei per gas
 * @param calls the system calls, which precede the transactions
 * @param transactions in execution order; invalid ones are skipped, and a full block leaves the rest
 * @param upgrade null if the block keeps the rules and the code of its parent
 */
public record BlockPlan(
        long timestampSeconds,
        Address coinbase,
        long gasLimit,
        Word baseFee,
        Word prevRandao,
        Bytes extraData,
        Word parentBeaconRoot,
        long excessBlobGas,
        List<SystemCall> calls,
        List<SignedTransaction> transactions,
        List<Withdrawal> withdrawals,
        Word withdrawalsRoot,
        @Nullable Upgrade upgrade) {
    public BlockPlan {
        calls = List.copyOf(calls);
        transactions = List.copyOf(transactions);
        withdrawals = List.copyOf(withdrawals);
    }

    /** Creates a plan without a beacon root, blobs or withdrawals. */
    public BlockPlan(
            long timestampSeconds,
            Address coinbase,
            long gasLimit,
            Word baseFee,
            Word prevRandao,
            Bytes extraData,
            List<SystemCall> calls,
            List<SignedTransaction> transactions) {
        this(
                timestampSeconds,
                coinbase,
                gasLimit,
                baseFee,
                prevRandao,
                extraData,
                Word.ZERO,
                0,
                calls,
                transactions,
                List.of(),
                MerkleTrie.EMPTY_ROOT);
    }

    public BlockPlan(
            long timestampSeconds,
            Address coinbase,
            long gasLimit,
            Word baseFee,
            Word prevRandao,
            Bytes extraData,
            Word parentBeaconRoot,
            long excessBlobGas,
            List<SystemCall> calls,
            List<SignedTransaction> transactions,
            List<Withdrawal> withdrawals,
            Word withdrawalsRoot) {
        this(
                timestampSeconds,
                coinbase,
                gasLimit,
                baseFee,
                prevRandao,
                extraData,
                parentBeaconRoot,
                excessBlobGas,
                calls,
                transactions,
                withdrawals,
                withdrawalsRoot,
                null);
    }

    public BlockPlan with(Upgrade change) {
        return new BlockPlan(
                timestampSeconds,
                coinbase,
                gasLimit,
                baseFee,
                prevRandao,
                extraData,
                parentBeaconRoot,
                excessBlobGas,
                calls,
                transactions,
                withdrawals,
                withdrawalsRoot,
                change);
    }
}
