// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

/** A disk is full or broken, or holds something else. Nothing that was known of it in memory may be used afterwards. */
public final class DiskException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public DiskException(String message) {
        super(message);
    }

    public DiskException(String message, Throwable cause) {
        super(message, cause);
    }
}
