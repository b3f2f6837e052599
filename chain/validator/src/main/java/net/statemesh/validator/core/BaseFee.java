// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.math.BigInteger;
import net.statemesh.evm.transaction.Exponential;
import net.statemesh.evm.type.Word;

/**
 * Computes the base fee, which grows exponentially from its minimum with the excess gas. Used gas adds to the excess,
 * and time drains it at the target rate. It follows time rather than blocks, because a second may have many blocks or
 * none.
 */
final class BaseFee {
    /** The time at twice the target rate after which the fee has grown by a factor of e. */
    private static final long GROWTH_SECONDS = 128;
    /** Caps the factor at e^40, beyond which no user could pay. */
    private static final int MAX_EXPONENT = 40;

    private BaseFee() {}

    static Word of(ChainRules rules, long excessGas) {
        BigInteger denominator =
                BigInteger.valueOf(rules.targetGasPerSecond()).multiply(BigInteger.valueOf(GROWTH_SECONDS));
        BigInteger excess = BigInteger.valueOf(excessGas).min(denominator.multiply(BigInteger.valueOf(MAX_EXPONENT)));
        return Word.of(Exponential.of(rules.minBaseFee().toBigInteger(), excess, denominator));
    }

    /** Returns the excess that remains after this much time. */
    static long excessAfter(ChainRules rules, long excessGas, long millis) {
        long made = rules.targetGasPerSecond() / 1000 * Math.min(millis, Integer.MAX_VALUE);
        return Math.max(0, excessGas - made);
    }
}
