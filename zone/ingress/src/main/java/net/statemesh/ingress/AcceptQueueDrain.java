// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.RawUnixChannelOption;
import io.netty.util.concurrent.Promise;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drains the accept queue of a listening socket that is about to close.
 *
 * <p>Closing resets all queued connections, whose clients may already have sent a request. A socket filter therefore
 * drops SYN packets first, and the socket closes after pending connections are accepted. A dropped client retries a
 * second later and is refused. Newer kernels allow the filter only for privileged processes. Without it, a client that
 * connects just before the close is reset.
 */
final class AcceptQueueDrain {
    private static final int SOL_SOCKET = 1;
    private static final int SO_ATTACH_FILTER = 26;
    /** {@code struct sock_fprog}: a count, and a pointer to the instructions (linux/filter.h). */
    private static final int PROGRAM_BYTES = 16;
    /** A classic BPF program over the TCP header that drops SYN segments. */
    private static final long[] DROP_SYN = {
        instruction(0x30, 0, 0, 13), // load the flags
        instruction(0x45, 0, 1, 0x02), // SYN?
        instruction(0x06, 0, 0, 0), // drop
        instruction(0x06, 0, 0, 0xFFFF_FFFFL) // accept
    };

    private static final long UNDER_WAY_MILLIS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(AcceptQueueDrain.class);

    private AcceptQueueDrain() {}

    /** Encodes a {@code struct sock_filter}. All platforms with the native library are little-endian. */
    private static long instruction(int code, int whenTrue, int whenFalse, long operand) {
        return code | (long) whenTrue << 16 | (long) whenFalse << 24 | operand << 32;
    }

    /** Blocks until the accept queues are drained. Does nothing without epoll. */
    static void hold(List<Channel> listeners) {
        List<Channel> held = listeners.stream()
                .filter(EpollServerSocketChannel.class::isInstance)
                .toList();
        if (held.isEmpty()) {
            return;
        }
        try {
            held.forEach(AcceptQueueDrain::dropSyn);
            TimeUnit.MILLISECONDS.sleep(UNDER_WAY_MILLIS);
        } catch (ChannelException e) {
            LOG.debug("event=no-filter cause=\"{}\"", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        held.forEach(AcceptQueueDrain::acceptQueued);
    }

    /** Lets the event loop poll until it accepts nothing more. One poll may accept only a single connection. */
    private static void acceptQueued(Channel listener) {
        AtomicBoolean accepted = new AtomicBoolean(true);
        listener.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object connection) {
                accepted.set(true);
                context.fireChannelRead(connection);
            }
        });
        awaitPoll(listener.eventLoop()); // The handler above sees every poll after this one.
        for (int polls = 0; polls <= Listeners.BACKLOG && accepted.getAndSet(false); polls++) {
            awaitPoll(listener.eventLoop());
        }
    }

    /** A submitted task can run before the loop's next poll, whereas a task that the loop schedules runs after it. */
    private static void awaitPoll(EventLoop loop) {
        Promise<Boolean> polled = loop.newPromise();
        loop.execute(() -> loop.schedule(() -> {}, 0, TimeUnit.SECONDS).addListener(_ -> polled.setSuccess(true)));
        polled.awaitUninterruptibly();
    }

    private static void dropSyn(Channel listener) {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment instructions = memory.allocateFrom(ValueLayout.JAVA_LONG, DROP_SYN);
            ByteBuffer program = ByteBuffer.allocateDirect(PROGRAM_BYTES).order(ByteOrder.nativeOrder());
            program.putShort(0, (short) DROP_SYN.length).putLong(Long.BYTES, instructions.address());
            listener.config()
                    .setOption(
                            new RawUnixChannelOption("SO_ATTACH_FILTER", SOL_SOCKET, SO_ATTACH_FILTER, PROGRAM_BYTES),
                            program);
        }
    }
}
