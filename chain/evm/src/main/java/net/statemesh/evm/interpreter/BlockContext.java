// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import java.util.function.LongFunction;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;

/**
 * The block values that a transaction can read.
 *
 * @param timestampSeconds Unix time
 * @param baseFee in wei per gas (EIP-1559)
 * @param prevRandao the block's randomness (EIP-4399)
 * @param blobBaseFee in wei per blob gas (EIP-7516)
 * @param blockHash looks up a hash by number, only for the latest 256 blocks
 */
public record BlockContext(
        long number,
        long timestampSeconds,
        Address coinbase,
        long gasLimit,
        Word baseFee,
        Word prevRandao,
        Word blobBaseFee,
        long chainId,
        LongFunction<Word> blockHash,
        Fork fork) {
    /** A block under the Cancun rules. */
    public BlockContext(
            long number,
            long timestampSeconds,
            Address coinbase,
            long gasLimit,
            Word baseFee,
            Word prevRandao,
            Word blobBaseFee,
            long chainId,
            LongFunction<Word> blockHash) {
        this(
                number,
                timestampSeconds,
                coinbase,
                gasLimit,
                baseFee,
                prevRandao,
                blobBaseFee,
                chainId,
                blockHash,
                Fork.CANCUN);
    }

    /** Returns the same block under other rules. */
    public BlockContext with(Fork rules) {
        return new BlockContext(
                number,
                timestampSeconds,
                coinbase,
                gasLimit,
                baseFee,
                prevRandao,
                blobBaseFee,
                chainId,
                blockHash,
                rules);
    }
}
