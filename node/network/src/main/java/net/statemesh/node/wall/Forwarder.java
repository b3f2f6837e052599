// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proxies each TCP connection on one node port to a random target. Closing it leaves established connections open. */
final class Forwarder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
    private static final int CONNECT_MILLIS = 5_000;

    private final ServerSocket listener;
    private final Semaphore connections;
    private final Daemon accepting;
    private volatile List<InetSocketAddress> targets;

    /**
     * Starts listening. Each connection takes a permit from {@code connections}, and is closed if there is no permit or
     * no target.
     */
    Forwarder(InetSocketAddress at, List<InetSocketAddress> targets, Semaphore connections) throws IOException {
        this.targets = targets;
        this.connections = connections;
        listener = new ServerSocket(at.getPort(), 0, at.getAddress());
        accepting = Daemon.start("node-port-" + at.getPort(), Set.of(IOException.class), this::accept);
    }

    void leadTo(List<InetSocketAddress> latest) {
        targets = latest;
    }

    private Duration accept() throws IOException {
        Socket client = listener.accept();
        List<InetSocketAddress> now = targets;
        if (now.isEmpty() || !connections.tryAcquire()) {
            client.close();
        } else {
            InetSocketAddress target = now.get(ThreadLocalRandom.current().nextInt(now.size()));
            Thread.startVirtualThread(() -> forward(client, target));
        }
        return Duration.ZERO;
    }

    private void forward(Socket client, InetSocketAddress target) {
        try (client;
                Socket pod = new Socket()) {
            pod.connect(target, CONNECT_MILLIS);
            Thread back = Thread.startVirtualThread(() -> copy(pod, client));
            copy(client, pod);
            back.join();
        } catch (IOException | InterruptedException e) {
            LOG.debug("connection to {} ended: {}", target, e.toString());
        } finally {
            connections.release();
        }
    }

    /** Copies one direction and propagates its half-close. A failure closes both sockets. */
    private static void copy(Socket from, Socket to) {
        try {
            from.setKeepAlive(true);
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            try (Parts both = new Parts()) {
                both.keep(from);
                both.keep(to);
            }
        }
    }

    @Override
    public void close() {
        try (Parts all = new Parts()) {
            all.keep(listener);
            all.keep(accepting);
        }
    }
}
