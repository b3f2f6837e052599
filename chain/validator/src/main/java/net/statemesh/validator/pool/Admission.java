// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.pool;

import java.math.BigInteger;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Rejection;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.type.Fork;

/** The checks of a new transaction against the chain and against the other pending transactions of its sender. */
final class Admission {
    private Admission() {}

    static void checkFork(Transaction transaction, Fork fork) throws RefusedTransactionException {
        try {
            SenderChecks.checkFork(transaction, fork);
        } catch (InvalidTransactionException e) {
            String known = e.rejection() == Rejection.UNSUPPORTED_TYPE
                    ? "transaction type not supported"
                    : "intrinsic gas too low";
            throw new RefusedTransactionException(known + ": " + e.getMessage());
        }
    }

    static void checkNonce(long nonce, SenderQueue queue, PoolLimits limits) throws RefusedTransactionException {
        if (nonce < queue.nextNonce()) {
            throw new RefusedTransactionException(
                    "nonce too low: next nonce " + queue.nextNonce() + ", tx nonce " + nonce);
        }
        if (nonce - queue.freeNonce() > limits.gapPerSender()) {
            throw new RefusedTransactionException("nonce too high: next nonce " + queue.freeNonce() + ", tx nonce "
                    + nonce + "; at most " + limits.gapPerSender() + " may be missing");
        }
    }

    /**
     * The balance must cover all pending transactions together. A replacement that costs no more need only cover
     * itself, so a sender can always cancel.
     */
    static void checkFunds(PooledTransaction added, SenderQueue queue, BigInteger balance)
            throws RefusedTransactionException {
        PooledTransaction replaced = queue.at(added.transaction.nonce());
        BigInteger freed = replaced == null ? BigInteger.ZERO : replaced.mostWei;
        BigInteger others = added.mostWei.compareTo(freed) <= 0
                ? BigInteger.ZERO
                : queue.mostWei().subtract(freed);
        BigInteger wanted = added.mostWei.add(others);
        if (wanted.compareTo(balance) > 0) {
            String pending = others.signum() == 0
                    ? ""
                    : ", of which " + others + " is for its other pending transactions; wait for them or replace them";
            throw new RefusedTransactionException("insufficient funds for gas * price + value: address " + queue.sender
                    + " have " + balance + " want " + wanted + pending);
        }
    }
}
