// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.math.BigInteger;

/** Divides money in proportion. */
public final class Shares {
    private Shares() {}

    /** Rounds down. A caller that subtracts each share and each part gives the last part the rest, and so loses no unit. */
    public static long of(long amount, long part, long whole) {
        return part == whole
                ? amount
                : BigInteger.valueOf(amount)
                        .multiply(BigInteger.valueOf(part))
                        .divide(BigInteger.valueOf(whole))
                        .longValueExact();
    }
}
