// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.PathTable;
import net.statemesh.mesh.path.Probe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends and receives the probes of a {@link PathTable} on a thread that never waits for a disk or a subprocess. */
final class ProbeLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProbeLoop.class);
    private static final long TICK_MILLIS = 125;
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;
    private static final int MAX_DATAGRAMS_PER_TURN = 1_024;

    private final Parts parts = new Parts();
    private final List<DatagramChannel> channels = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(Probe.HEADER_BYTES);
    private final Selector selector;
    private final PathTable paths;
    private final ActiveGateway gateway;
    private final Runnable routesChanged;
    private long nextTickMicros = nowMicros();

    ProbeLoop(Ipv4Range address, PathTable paths, ActiveGateway gateway, Runnable routesChanged) throws IOException {
        this.paths = paths;
        this.gateway = gateway;
        this.routesChanged = routesChanged;
        try {
            for (int slot = 0; slot < Link.SLOTS; slot++) {
                channels.add(parts.keep(DatagramChannel.open(StandardProtocolFamily.INET)));
                channels.getLast()
                        .bind(socketAddress(address.first(), Link.PROBE_PORT + slot))
                        .configureBlocking(false);
            }
            selector = parts.keep(Selector.open());
            channels.getFirst()
                    .setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES)
                    .register(selector, SelectionKey.OP_READ);
        } catch (IOException e) {
            parts.close();
            throw new IOException(
                    "UDP port " + (Link.PROBE_PORT + channels.size() - 1) + " of " + address + " cannot be used: "
                            + e.getMessage(),
                    e);
        }
        Thread.ofPlatform().daemon().name("mesh-probes").start(this::run);
    }

    static long nowMicros() {
        return TimeUnit.NANOSECONDS.toMicros(System.nanoTime());
    }

    private void run() {
        while (selector.isOpen()) {
            try {
                selector.select(_ -> {}, Math.max(1, TimeUnit.MICROSECONDS.toMillis(nextTickMicros - nowMicros()) + 1));
                receive();
                if (nowMicros() >= nextTickMicros) {
                    nextTickMicros = nowMicros() + TimeUnit.MILLISECONDS.toMicros(TICK_MILLIS);
                    paths.tick(nowMicros(), this::send);
                }
            } catch (IOException | RuntimeException e) {
                if (selector.isOpen()) {
                    LOG.error("probing failed", e);
                }
            }
        }
    }

    private void receive() throws IOException {
        for (int i = 0;
                i < MAX_DATAGRAMS_PER_TURN
                        && channels.getFirst().receive(buffer.clear()) instanceof InetSocketAddress from;
                i++) {
            int peer = ByteBuffer.wrap(from.getAddress().getAddress()).getInt();
            Optional<Probe> probe = Probe.decode(buffer.flip());
            if (probe.isPresent() && changesRoutes(peer, from.getPort(), probe.get())) {
                routesChanged.run();
            }
        }
    }

    private boolean changesRoutes(int peer, int port, Probe probe) {
        return probe.kind() == Probe.Kind.GATEWAY
                ? port == RegionTraffic.CANDIDATE_PORT && gateway.announced(peer, probe.sentMicros(), nowMicros())
                : paths.received(peer, probe, nowMicros(), this::send);
    }

    private void send(int peer, Link link, Probe probe) {
        try {
            channels.get(link.slot()).send(probe.encode(), socketAddress(peer, Link.PROBE_PORT));
        } catch (IOException e) {
            LOG.trace("a probe on {} counts as lost", link.device(), e);
        }
    }

    private static InetSocketAddress socketAddress(int address, int port) throws UnknownHostException {
        return new InetSocketAddress(
                InetAddress.getByAddress(
                        ByteBuffer.allocate(Integer.BYTES).putInt(address).array()),
                port);
    }

    @Override
    public void close() {
        parts.close();
    }
}
