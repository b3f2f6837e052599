// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

/** Reports a full, failing or unreadable disk. All state cached from it must be discarded. */
public final class DiskException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public DiskException(String message) {
        super(message);
    }

    public DiskException(String message, Throwable cause) {
        super(message, cause);
    }
}
