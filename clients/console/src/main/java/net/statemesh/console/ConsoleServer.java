// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import net.statemesh.console.http.HttpServer;
import net.statemesh.console.login.OpenRequests;
import net.statemesh.console.zone.ZoneAccess;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.Nullable;

/**
 * The console's listener. Until the first connection arrives it has only a socket, so an unused console costs next to
 * nothing.
 */
public final class ConsoleServer implements AutoCloseable {
    private final Parts parts = new Parts();
    private final ZoneAccess zone;
    private final InstantSource clock;
    private final Duration checkInterval;
    private final ServerSocketChannel listener;
    private @Nullable HttpServer http;

    /** Listens at once. The caller closes {@code zone}. */
    public ConsoleServer(ZoneAccess zone, InstantSource clock) throws IOException {
        this(zone, clock, OpenRequests.CHECK_INTERVAL);
    }

    ConsoleServer(ZoneAccess zone, InstantSource clock, Duration checkInterval) throws IOException {
        this.checkInterval = checkInterval;
        this.zone = zone;
        this.clock = clock;
        listener = ServerSocketChannel.open();
        try {
            listener.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(zone.config().listen());
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        parts.keep(listener);
        parts.keep(Daemon.start("console-accept", Set.of(IOException.class), () -> {
            adopt(listener.accept());
            return Duration.ZERO;
        }));
    }

    /** Also listens on an address once it exists, but only for routers, because they enforce the rate limits. */
    public void alsoListen(InetSocketAddress address, Ipv4Range routers) {
        parts.keep(Daemon.start("console-accept-routers", Set.of(IOException.class), () -> {
            try (ServerSocketChannel second = ServerSocketChannel.open(StandardProtocolFamily.INET)) {
                second.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address);
                while (true) {
                    SocketChannel socket = second.accept();
                    if (routers.contains(
                            Ipv4Range.of(socket.socket().getInetAddress().getHostAddress()))) {
                        adopt(socket);
                    } else {
                        socket.close();
                    }
                }
            }
        }));
    }

    public int port() {
        return listener.socket().getLocalPort();
    }

    private synchronized void adopt(SocketChannel socket) throws IOException {
        if (!listener.isOpen()) {
            socket.close();
            return;
        }
        if (http == null) {
            http = parts.keep(
                    new HttpServer(zone.config().tls().get(), parts.keep(new Routes(zone, clock, checkInterval))));
        }
        http.adopt(socket);
    }

    @Override
    public synchronized void close() {
        parts.close();
    }
}
