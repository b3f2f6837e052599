// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.http;

import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import net.statemesh.kube.embedded.status.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * A response body of unknown length. A short body is sent whole, and a long one is streamed with backpressure. Calls
 * block and must come from one thread, never the event loop, which has to drain the connection.
 */
public final class LongAnswer implements AutoCloseable {
    static final int MAX_HELD_BYTES = 1 << 20;

    private final Exchange exchange;
    private final String contentType;
    private final long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(HttpLimits.REQUEST_TIMEOUT_SECONDS);
    private final Semaphore changed = new Semaphore(0);
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    private @Nullable Stream stream;
    private boolean ended;

    public LongAnswer(Exchange exchange, String contentType) {
        this.exchange = exchange;
        this.contentType = contentType;
    }

    public void write(byte[] piece) {
        held.writeBytes(piece);
        if (held.size() > MAX_HELD_BYTES) {
            send(begun());
        }
    }

    public void end() {
        ended = true;
        Stream begun = stream;
        if (begun == null) {
            exchange.send(200, contentType, held.toByteArray());
        } else {
            send(begun);
            begun.end();
        }
    }

    /** Aborts a started response unless {@link #end} was called, so that it does not look complete. */
    @Override
    public void close() {
        Stream begun = stream;
        if (!ended && begun != null) {
            var _ = begun.channel().close();
        }
    }

    private Stream begun() {
        Stream have = stream;
        if (have == null) {
            have = exchange.stream(200, contentType);
            have.onWritable(changed::release);
            have.onGone(changed::release);
            stream = have;
        }
        return have;
    }

    private void send(Stream to) {
        awaitWritable(to);
        to.write(Unpooled.wrappedBuffer(held.toByteArray()));
        to.flush();
        held.reset();
    }

    private void awaitWritable(Stream to) {
        try {
            while (!to.channel().isWritable()) {
                boolean inTime = changed.tryAcquire(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (!inTime || !to.channel().isActive()) {
                    throw ApiException.of(504, "Timeout", "the client did not read the response in time");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.of(503, "ServiceUnavailable", "the server is shutting down");
        }
    }
}
