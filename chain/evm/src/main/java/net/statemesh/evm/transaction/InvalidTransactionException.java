// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.transaction;

/**
 * Thrown for a transaction that a block must not contain. The message names the field, its value and the accepted
 * values.
 */
public final class InvalidTransactionException extends Exception {
    private final Rejection rejection;

    public InvalidTransactionException(Rejection rejection, String message) {
        super(message);
        this.rejection = rejection;
    }

    public Rejection rejection() {
        return rejection;
    }
}
