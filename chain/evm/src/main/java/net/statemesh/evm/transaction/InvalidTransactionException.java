// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.transaction;

/**
 * Thrown for a transaction that the current block must not contain. With some reasons, such as a future nonce, a later
 * block may.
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
