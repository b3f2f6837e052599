// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static java.net.StandardProtocolFamily.INET;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.datapath.traffic.NetworkNamespace;

/** Finds out which network namespaces reach each other on TCP and UDP ports 80 and 81, over a network that loses packets. */
final class Reachability implements AutoCloseable {
    private static final List<Integer> PORTS = List.of(80, 81);
    private static final int ATTEMPTS = 3;
    private static final int BACKLOG = 256;
    private static final int FIRST_CLIENT_PORT = 2_000;
    private static final int CLIENT_PORTS = 60_000;

    /** An attempt ends after this much silence, which is twice the round trip through a relay. */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(320);

    record Probe(String from, String to, String protocol, int port) {}

    private record Endpoint(NetworkNamespace namespace, String address) {}

    private final Map<String, Endpoint> endpoints = new TreeMap<>();
    private final Map<String, Integer> probesSent = new HashMap<>();
    private final Selector selector = Selector.open();

    Reachability() throws IOException {}

    /** Starts the servers in a namespace, which is closed along with this object. */
    void add(String name, NetworkNamespace namespace, String address) {
        endpoints.put(name, new Endpoint(namespace, address));
        for (int port : PORTS) {
            InetSocketAddress local = new InetSocketAddress(address, port);
            namespace.in(() -> ServerSocketChannel.open(INET)
                    .bind(local, BACKLOG)
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_ACCEPT));
            namespace.in(() -> DatagramChannel.open(INET)
                    .bind(local)
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ));
        }
    }

    /** Returns the probes from these sources that got a response. Every attempt is a new connection. */
    Set<Probe> measure(Set<String> sources) throws IOException {
        Set<Probe> reached = new HashSet<>();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            for (String from : sources) {
                endpoints.get(from).namespace().in(() -> {
                    sendAll(from, reached);
                    return from;
                });
            }
            int events;
            do {
                events = selector.select(key -> receive(key, reached), QUIET_PERIOD.toMillis());
            } while (events > 0);
        }
        for (SelectionKey key : selector.keys()) {
            if (key.attachment() != null) {
                key.channel().close();
            }
        }
        return reached;
    }

    private void sendAll(String from, Set<Probe> reached) throws IOException {
        for (String to : endpoints.keySet()) {
            for (int port : PORTS) {
                InetSocketAddress target =
                        new InetSocketAddress(endpoints.get(to).address(), port);
                Probe tcp = new Probe(from, to, "TCP", port);
                if (!from.equals(to) && !reached.contains(tcp)) {
                    SocketChannel channel = SocketChannel.open(INET).setOption(StandardSocketOptions.SO_LINGER, 0);
                    channel.bind(nextClientPort(from))
                            .configureBlocking(false)
                            .register(selector, SelectionKey.OP_CONNECT, tcp);
                    if (channel.connect(target)) {
                        reached.add(tcp);
                    }
                }
                Probe udp = new Probe(from, to, "UDP", port);
                if (!from.equals(to) && !reached.contains(udp)) {
                    DatagramChannel channel = DatagramChannel.open(INET)
                            .bind(nextClientPort(from))
                            .connect(target);
                    channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, udp);
                    channel.write(ByteBuffer.allocate(1));
                }
            }
        }
    }

    /** A reused port could match a connection that an earlier policy allowed. */
    private InetSocketAddress nextClientPort(String source) {
        return new InetSocketAddress(FIRST_CLIENT_PORT + probesSent.merge(source, 1, Integer::sum) % CLIENT_PORTS);
    }

    private static void receive(SelectionKey key, Set<Probe> reached) {
        ByteBuffer buffer = ByteBuffer.allocate(1);
        try {
            if (key.attachment() instanceof Probe probe) {
                try (SelectableChannel channel = key.channel()) {
                    if (channel instanceof SocketChannel tcp
                            ? tcp.finishConnect()
                            : channel instanceof DatagramChannel udp && udp.read(buffer) > 0) {
                        reached.add(probe);
                    }
                }
            } else if (key.channel() instanceof DatagramChannel echo) {
                SocketAddress client = echo.receive(buffer);
                echo.send(buffer.flip(), client);
            } else {
                ((ServerSocketChannel) key.channel()).accept().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(String.valueOf(key.attachment()), e);
        }
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
        endpoints.values().forEach(endpoint -> endpoint.namespace().close());
    }
}
