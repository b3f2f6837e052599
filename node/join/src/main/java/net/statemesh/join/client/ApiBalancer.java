// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import jdk.net.ExtendedSocketOptions;
import net.statemesh.daemon.Daemon;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards TCP connections to the zone's API servers, because a kubeconfig can name only one. TLS passes through. New
 * connections rotate over the servers, so a client that gives up on a hanging server reaches another one.
 */
public final class ApiBalancer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApiBalancer.class);
    private static final int MAX_CONNECTIONS = 256;
    private static final int CONNECT_TIMEOUT_MILLIS = 4_000;
    private static final int KEEPALIVE_SECONDS = 5;
    private static final int KEEPALIVE_PROBES = 3;
    /** For this long after a failure, a server is tried last. */
    private static final Duration PENALTY = Duration.ofSeconds(30);

    private final ServerSocket listener;
    private final Daemon acceptor;
    private final Semaphore permits = new Semaphore(MAX_CONNECTIONS);
    private final AtomicInteger rotation =
            new AtomicInteger(ThreadLocalRandom.current().nextInt());
    private final Map<InetSocketAddress, Long> failedAtNanos = new ConcurrentHashMap<>();
    private final Set<Socket> upstreams = ConcurrentHashMap.newKeySet();
    private volatile List<InetSocketAddress> servers;

    /** Starts listening on the loopback interface. */
    public ApiBalancer(int port, List<InetSocketAddress> servers) throws IOException {
        this.servers = List.copyOf(servers);
        listener = new ServerSocket(port, MAX_CONNECTIONS, InetAddress.getLoopbackAddress());
        acceptor = Daemon.start("api-balancer", Set.of(IOException.class), this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Replaces the servers, and closes the connections to those that were removed. */
    public void use(List<InetSocketAddress> current) {
        servers = List.copyOf(current);
        disconnect(server -> !current.contains(server));
    }

    private Duration accept() throws IOException {
        Socket client = listener.accept();
        if (permits.tryAcquire()) {
            Thread.startVirtualThread(() -> forward(client));
        } else {
            client.close();
        }
        return Duration.ZERO;
    }

    private void forward(Socket client) {
        try (client;
                Socket upstream = connect()) {
            client.setTcpNoDelay(true);
            upstreams.add(upstream);
            Thread.startVirtualThread(() -> copy(client, upstream));
            copy(upstream, client);
            upstreams.remove(upstream);
        } catch (IOException e) {
            LOG.debug("event=connection-not-forwarded", e);
        } finally {
            permits.release();
        }
    }

    private Socket connect() throws IOException {
        List<InetSocketAddress> failed = new ArrayList<>();
        for (InetSocketAddress server : candidates()) {
            Socket socket = new Socket();
            try {
                socket.setTcpNoDelay(true);
                socket.setKeepAlive(true);
                socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS);
                socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_SECONDS);
                socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
                socket.connect(server, CONNECT_TIMEOUT_MILLIS);
                // A server that lost power closes nothing, and its clients would wait for TCP to time out.
                disconnect(failed::contains);
                return socket;
            } catch (IOException e) {
                socket.close();
                failed.add(server);
                if (failedAtNanos.put(server, System.nanoTime()) == null) {
                    LOG.warn("event=api-server-unreachable server={} reason=\"{}\"", server, e.getMessage());
                }
            }
        }
        throw new IOException("no API server accepts connections");
    }

    private List<InetSocketAddress> candidates() {
        failedAtNanos.values().removeIf(time -> System.nanoTime() - time > PENALTY.toNanos());
        Set<InetSocketAddress> penalized = Set.copyOf(failedAtNanos.keySet());
        List<InetSocketAddress> order = new ArrayList<>(servers);
        Collections.rotate(order, rotation.incrementAndGet());
        order.sort(Comparator.comparing(penalized::contains));
        return order;
    }

    private void disconnect(Predicate<SocketAddress> server) {
        upstreams.stream()
                .filter(socket -> server.test(socket.getRemoteSocketAddress()))
                .forEach(socket -> {
                    try {
                        socket.close();
                    } catch (IOException e) {
                        LOG.debug("event=connection-not-closed", e);
                    }
                });
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            LOG.trace("event=connection-closed", e);
        }
    }

    @Override
    public void close() throws IOException {
        acceptor.closeAndWait();
        listener.close();
        use(List.of());
    }
}
