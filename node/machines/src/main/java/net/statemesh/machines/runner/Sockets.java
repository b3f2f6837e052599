// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

/** Servers and threads that last as long as the runner. */
final class Sockets {
    private static final int MAX_CLIENTS = 8;

    private Sockets() {}

    interface Transfer {
        void run() throws IOException, InterruptedException;
    }

    interface Handler {
        void serve(SocketChannel client) throws IOException, InterruptedException;
    }

    static ServerSocketChannel listen(Path socket) throws IOException {
        Files.deleteIfExists(socket);
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    }

    /** Clients beyond the limit wait until another one disconnects. */
    static void serve(ServerSocketChannel server, Handler handler) {
        Semaphore slots = new Semaphore(MAX_CLIENTS);
        background(() -> {
            while (server.isOpen()) {
                slots.acquire();
                SocketChannel client = server.accept();
                background(() -> {
                    try (client) {
                        handler.serve(client);
                    } finally {
                        slots.release();
                    }
                });
            }
        });
    }

    static Thread background(Transfer transfer) {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                transfer.run();
            } catch (IOException | InterruptedException _) {
                // Any failure ends the transfer silently; usually the other side has closed the stream.
            }
        });
    }
}
