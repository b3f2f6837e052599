// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.http;

import java.io.IOException;

/**
 * The client closed the connection, stalled or broke the HTTP framing. Unlike other I/O errors, this is not a fault of
 * the server.
 */
public final class ClientGone extends IOException {
    private static final long serialVersionUID = 1;

    ClientGone(String message) {
        super(message);
    }
}
