// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.files;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** A loopback relay that can make a store behave like a distant one: each request waits, and all connections share one bandwidth. */
final class DistantLink implements AutoCloseable {
    private static final Duration LATENCY = Duration.ofMillis(20);
    private static final long BYTES_PER_SECOND = 50L << 20;

    /** How much unused bandwidth a late thread may catch up on. */
    private static final Duration BURST = Duration.ofMillis(10);

    private final ServerSocket listener = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
    private volatile boolean isDistant;
    private long freeAtNanos = System.nanoTime();

    DistantLink(int storePort) throws IOException {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Socket store = new Socket(InetAddress.getLoopbackAddress(), storePort);
                    AtomicBoolean isBetweenRequests = new AtomicBoolean(true);
                    pump(client, store, () -> isBetweenRequests.getAndSet(false));
                    pump(store, client, () -> {
                        isBetweenRequests.set(true);
                        return false;
                    });
                }
            } catch (IOException _) {
                // The link was closed.
            }
        });
    }

    void setDistant(boolean distant) {
        isDistant = distant;
    }

    int port() {
        return listener.getLocalPort();
    }

    private void pump(Socket from, Socket to, BooleanSupplier startsRequest) throws IOException {
        to.setTcpNoDelay(true);
        Thread.ofPlatform().daemon().start(() -> {
            byte[] buffer = new byte[256 << 10];
            try (from;
                    to) {
                for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
                    if (isDistant) {
                        Thread.sleep(reserve(length).plus(startsRequest.getAsBoolean() ? LATENCY : Duration.ZERO));
                    }
                    to.getOutputStream().write(buffer, 0, length);
                }
            } catch (IOException | InterruptedException _) {
                // Closing both sockets passes the failure on.
            }
        });
    }

    private synchronized Duration reserve(int bytes) {
        long now = System.nanoTime();
        freeAtNanos = Math.max(freeAtNanos, now - BURST.toNanos()) + TimeUnit.SECONDS.toNanos(bytes) / BYTES_PER_SECOND;
        return Duration.ofNanos(Math.max(0, freeAtNanos - now));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
