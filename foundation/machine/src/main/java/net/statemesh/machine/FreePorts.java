// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds TCP ports that are free on all addresses. Another process may take one before it is used, so a server in this
 * process should bind port 0 instead.
 */
public final class FreePorts {
    private FreePorts() {}

    public static int one() {
        return several(1).getFirst();
    }

    /** Returns distinct ports. */
    public static List<Integer> several(int count) {
        try (Parts held = new Parts()) {
            return Stream.generate(() -> held.keep(hold()).getLocalPort())
                    .limit(count)
                    .toList();
        }
    }

    private static ServerSocket hold() {
        try {
            return new ServerSocket(0);
        } catch (IOException e) {
            throw new UncheckedIOException("no port is free", e);
        }
    }
}
