// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.RawUnixChannelOption;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
    private static final int TURNS = 3;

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
        for (int turn = 0; turn < TURNS; turn++) { // each loop iteration accepts queued connections
            held.forEach(listener -> listener.eventLoop().submit(() -> {}).awaitUninterruptibly());
        }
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
