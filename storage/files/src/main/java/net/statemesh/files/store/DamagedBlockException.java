// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.store;

import java.io.IOException;

/**
 * The bucket has responded, but the block is missing or fails its authentication. Repeating the request does not help.
 */
public final class DamagedBlockException extends IOException {
    private static final long serialVersionUID = 1;

    public DamagedBlockException(String message) {
        super(message);
    }
}
