// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.store;

/** Thrown when the disk is full, fails or returns corrupt data. On the core thread, it stops the core. */
public final class BrokenStoreException extends IllegalStateException {
    BrokenStoreException(String attempt, Throwable cause) {
        super("the chain's store failed while " + attempt + ": " + cause.getMessage(), cause);
    }
}
