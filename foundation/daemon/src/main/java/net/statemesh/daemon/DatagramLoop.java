// SPDX-License-Identifier: Apache-2.0
package net.statemesh.daemon;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a protocol on one thread with one UDP socket. A runtime exception skips the rest of the iteration, but one from
 * {@link Protocol#waitMillis} stops the loop.
 */
public final class DatagramLoop implements AutoCloseable {
    /** The protocol's callbacks, which run only on the loop's thread. */
    public interface Protocol {
        /** Handles the unvalidated datagram at the start of the buffer, which is reused afterwards. */
        void received(byte[] buffer, int lengthBytes);

        /** Called after an iteration's tasks and datagrams. */
        void tick();

        /** Returns the longest wait until the next tick; 0 means no limit. */
        long waitMillis();

        /** Called when the loop exits, or if it will never run. */
        default void ended() {}
    }

    /**
     * The settings of the loop.
     *
     * @param name the thread's name
     * @param socketBufferBytes the size of the kernel's receive buffer
     * @param batch the most datagrams per iteration
     * @param maxDatagramBytes longer datagrams are truncated
     */
    public record Settings(
            String name, InetSocketAddress listen, int socketBufferBytes, int batch, int maxDatagramBytes) {}

    private static final Logger LOG = LoggerFactory.getLogger(DatagramLoop.class);
    private static final long CLOSE_MILLIS = 1_000;

    private final Settings settings;
    private final Protocol protocol;
    private final DatagramChannel channel;
    private final Selector selector;
    private final Queue<Runnable> requests = new ConcurrentLinkedQueue<>();
    private final byte[] buffer;
    private final Thread thread;
    private volatile boolean closed;

    /** Binds the socket. Reading begins with {@link #start}. */
    public DatagramLoop(Settings settings, Protocol protocol) {
        this.settings = settings;
        this.protocol = protocol;
        this.buffer = new byte[settings.maxDatagramBytes()];
        try {
            selector = Selector.open();
            channel = DatagramChannel.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, settings.socketBufferBytes());
            channel.bind(settings.listen());
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ);
        } catch (IOException e) {
            release();
            throw new UncheckedIOException("cannot open a UDP socket at " + settings.listen(), e);
        }
        this.thread = Thread.ofPlatform().name(settings.name()).daemon().unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    public boolean isRunning() {
        return thread.isAlive();
    }

    /** Returns the bound address, including a port that the kernel chose. */
    public InetSocketAddress address() {
        try {
            return (InetSocketAddress) channel.getLocalAddress();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Queues a task from any thread for the loop's thread. Tasks run in order, and may be dropped on close. */
    public void ask(Runnable request) {
        requests.add(request);
        selector.wakeup();
    }

    /** Sends a datagram, and drops it on failure. */
    public void send(InetSocketAddress to, byte[] datagram) {
        try {
            channel.send(ByteBuffer.wrap(datagram), to);
        } catch (IOException e) {
            LOG.debug("{}: to={} not sent: {}", settings.name(), to, e.toString());
        }
    }

    private void run() {
        try {
            while (!closed) {
                selector.select(protocol.waitMillis());
                selector.selectedKeys().clear();
                turn();
            }
        } catch (IOException e) {
            LOG.error("{}: the loop has stopped", settings.name(), e);
        } finally {
            release();
        }
    }

    private void release() {
        try (channel;
                selector) {
            protocol.ended();
        } catch (IOException e) {
            LOG.warn("{}: the socket was not closed", settings.name(), e);
        }
    }

    private void turn() {
        try {
            for (Runnable request = requests.poll(); request != null; request = requests.poll()) {
                request.run();
            }
            receive();
            protocol.tick();
        } catch (RuntimeException e) {
            LOG.error("{}: an iteration failed", settings.name(), e);
        }
    }

    /** Tolerates errors, because an earlier send to an unreachable address can fail the next call. */
    private void receive() {
        for (int i = 0; i < settings.batch(); i++) {
            ByteBuffer datagram = ByteBuffer.wrap(buffer);
            try {
                if (channel.receive(datagram) == null) {
                    return;
                }
            } catch (IOException e) {
                LOG.debug("{}: {}", settings.name(), e.toString());
                return;
            }
            protocol.received(buffer, datagram.position());
        }
    }

    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        if (thread.getState() == Thread.State.NEW) {
            release();
        }
        try {
            thread.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
