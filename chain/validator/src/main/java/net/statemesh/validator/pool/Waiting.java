// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.pool;

import java.math.BigInteger;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;

/** A transaction in the pool. */
final class Waiting {
    private static final int REPLACEMENT_PERCENT = 110;

    final SignedTransaction transaction;
    final long arrivedMillis;
    /** The most that it can take from its sender. */
    final BigInteger mostWei;
    /** Whether a client gave it to this node itself. */
    final boolean isOwn;

    /** Whether an event has it, so that it must not go into another one. */
    boolean isTaken;
    /** Whether other nodes were told of it. */
    boolean isTold;

    Waiting(SignedTransaction transaction, long arrivedMillis, boolean isOwn) {
        this.transaction = transaction;
        this.arrivedMillis = arrivedMillis;
        this.isOwn = isOwn;
        mostWei = SenderChecks.mostWei(transaction.transaction());
    }

    Word tip() {
        return transaction.transaction().maxPriorityFeePerGas();
    }

    Word maxFee() {
        return transaction.transaction().maxFeePerGas();
    }

    boolean pays(Word baseFee) {
        return maxFee().compareTo(baseFee) >= 0;
    }

    /** Whether the other one pays a tenth more, both as a tip and at most. */
    boolean yieldsTo(SignedTransaction other) {
        return !isTaken
                && isTenthMore(other.transaction().maxPriorityFeePerGas(), tip())
                && isTenthMore(other.transaction().maxFeePerGas(), maxFee());
    }

    private static boolean isTenthMore(Word more, Word less) {
        BigInteger hundred = BigInteger.valueOf(100);
        BigInteger wanted = less.toBigInteger().multiply(BigInteger.valueOf(REPLACEMENT_PERCENT));
        return more.toBigInteger().multiply(hundred).compareTo(wanted) >= 0;
    }
}
