// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.transaction;

import java.math.BigInteger;
import net.statemesh.evm.type.Word;

/** The price of blob gas. Source: EIP-4844. */
public final class BlobBaseFee {
    private static final BigInteger MIN_WEI = BigInteger.ONE;
    /** This much excess blob gas multiplies the price by e. */
    public static final int UPDATE_FRACTION = 3_338_477;

    /** This limit keeps the fee within a word. */
    private static final long MAX_EXCESS_GAS = 150L * UPDATE_FRACTION;

    /** The limit under Cancun. */
    public static final long MAX_GAS_PER_BLOCK = 6 * Transaction.GAS_PER_BLOB;

    private static final long TARGET_GAS_PER_BLOCK = MAX_GAS_PER_BLOCK / 2;

    private BlobBaseFee() {}

    /** Returns the next block's excess blob gas. */
    public static long excessAfter(long excessBlobGas, long blobGasUsed) {
        return Math.max(0, excessBlobGas + blobGasUsed - TARGET_GAS_PER_BLOCK);
    }

    /** Returns the price in wei per blob gas. */
    public static Word of(long excessBlobGas) {
        if (excessBlobGas < 0 || excessBlobGas > MAX_EXCESS_GAS) {
            throw new IllegalArgumentException(
                    "excess blob gas is " + excessBlobGas + "; 0 to " + MAX_EXCESS_GAS + " are accepted");
        }
        return Word.of(Exponential.of(MIN_WEI, BigInteger.valueOf(excessBlobGas), BigInteger.valueOf(UPDATE_FRACTION)));
    }
}
