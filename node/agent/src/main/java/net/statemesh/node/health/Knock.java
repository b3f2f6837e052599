// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.health;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Probes a machine with a TCP connection. */
final class Knock {
    private Knock() {}

    /**
     * Returns true if the machine accepts or refuses the connection. A timeout or a missing route throws an
     * IOException.
     */
    static boolean isAnswered(InetSocketAddress address, int timeoutMillis) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(address, timeoutMillis);
            return true;
        } catch (ConnectException e) {
            return true;
        }
    }
}
