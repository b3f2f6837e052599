// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.client.Submission.Fees;

/**
 * The fees with which a service outbids its own pending transaction. They follow from the current price alone, because
 * the service may have restarted since, and not every node shows its pool. A refused bid costs nothing.
 */
final class Bids {
    /** The market's maximum fee is twice the gas price, so the last bid stays below five times that price. */
    private static final int MAX_RAISES = 4;

    private Bids() {}

    /** Returns the market's fees and then each raise. */
    static List<Fees> from(Fees market) {
        return Stream.iterate(market, Bids::raise).limit(1 + MAX_RAISES).toList();
    }

    /**
     * Nodes replace a transaction for a tenth more in both fees. The tip grows faster, so that the last one exceeds the gas price, and
     * with it the tip of any transaction that the price has left behind.
     */
    private static Fees raise(Fees fees) {
        BigInteger maxFee = fees.maxFeeWei().add(fees.maxFeeWei().shiftRight(2).max(BigInteger.ONE));
        BigInteger tip = fees.tipWei().shiftLeft(1).max(fees.maxFeeWei().shiftRight(3));
        return new Fees(fees.gasLimit(), maxFee, tip.min(maxFee));
    }
}
