// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Finds TCP ports that are free on all addresses, for servers in other processes. The ports lie below Linux's default
 * range of ephemeral ports, so no outgoing connection takes one before the server starts or while it restarts. Another
 * server still can, so a server in this process should bind port 0 instead.
 */
public final class FreePorts {
    /**
     * The ports at which a zone listens on its host are below this range. Kubernetes' node ports and the ephemeral
     * ports are above it.
     */
    private static final int FIRST = 22_000;

    private static final int END = 30_000;
    private static final int MAX_ATTEMPTS = 1_000;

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
        for (int attempt = 1; ; attempt++) {
            try {
                return new ServerSocket(ThreadLocalRandom.current().nextInt(FIRST, END));
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new UncheckedIOException("no TCP port from " + FIRST + " to " + (END - 1) + " is free", e);
                }
            }
        }
    }
}
