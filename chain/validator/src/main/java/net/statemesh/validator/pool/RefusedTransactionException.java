// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.pool;

/**
 * Thrown when the pool rejects a transaction. The message begins with the phrase that Ethereum wallets and libraries
 * recognize.
 */
public final class RefusedTransactionException extends Exception {
    public RefusedTransactionException(String message) {
        super(message);
    }
}
