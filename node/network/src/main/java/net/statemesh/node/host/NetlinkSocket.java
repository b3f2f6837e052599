// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.machine.CLibrary;

/** A netfilter socket of netlink(7), in the network namespace of the thread that opens it. It is not thread-safe. */
public final class NetlinkSocket implements AutoCloseable {
    private static final int AF_NETLINK = 16;
    private static final int SOCK_RAW_NONBLOCK_CLOEXEC = 0x80803;
    private static final int NETLINK_NETFILTER = 12;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUF = 8;
    private static final int SO_RCVBUFFORCE = 33;
    private static final int SO_ATTACH_FILTER = 26;
    private static final int FILTER_BYTES = 16;
    private static final short POLLIN = 1;
    private static final int EINTR = 4;
    private static final int EAGAIN = 11;
    private static final int ENOBUFS = 105;
    private static final int ADDRESS_BYTES = 12;
    private static final int MAX_DATAGRAM_BYTES = 32 << 10;

    private static final MethodHandle SOCKET = function("socket");
    private static final MethodHandle BIND = function("bind");
    private static final MethodHandle SET_OPTION = function("setsockopt");
    private static final MethodHandle SEND = function("send");
    private static final MethodHandle RECEIVE = function("recv");
    private static final MethodHandle POLL = function("poll");
    private static final MethodHandle CLOSE = function("close");

    private final MemorySegment errno = Arena.ofAuto().allocate(Linker.Option.captureStateLayout());
    private final MemorySegment buffer = Arena.ofAuto().allocate(MAX_DATAGRAM_BYTES, Long.BYTES);
    private int descriptor;
    private boolean hasOverflowed;

    public NetlinkSocket() throws IOException {
        descriptor = checked("socket", call(SOCKET, AF_NETLINK, SOCK_RAW_NONBLOCK_CLOEXEC, NETLINK_NETFILTER, 0, 0));
    }

    public void subscribe(int groups, int queueBytes) throws IOException {
        view().putInt(queueBytes);
        if (call(SET_OPTION, descriptor, SOL_SOCKET, SO_RCVBUFFORCE, buffer.address(), Integer.BYTES) < 0) {
            checked("setsockopt", call(SET_OPTION, descriptor, SOL_SOCKET, SO_RCVBUF, buffer.address(), Integer.BYTES));
        }
        view().putShort((short) AF_NETLINK).putShort((short) 0).putInt(0).putInt(groups);
        checked("bind", call(BIND, descriptor, buffer.address(), ADDRESS_BYTES, 0, 0));
    }

    /** Installs a classic BPF filter. Each instruction has an opcode, a jump offset for false, and an operand. */
    public void filter(int[]... instructions) throws IOException {
        ByteBuffer program = view().putShort((short) instructions.length);
        program.position(Long.BYTES).putLong(buffer.address() + FILTER_BYTES);
        for (int[] each : instructions) {
            program.putShort((short) each[0]).put((byte) 0).put((byte) each[1]).putInt(each[2]);
        }
        checked(
                "setsockopt",
                call(SET_OPTION, descriptor, SOL_SOCKET, SO_ATTACH_FILTER, buffer.address(), FILTER_BYTES));
    }

    public void send(byte[] message) throws IOException {
        view().put(message);
        checked("send", call(SEND, descriptor, buffer.address(), message.length, 0, 0));
    }

    /** Blocks a platform thread until a datagram may be queued. Another thread may close the socket meanwhile. */
    void await(Duration longest) throws IOException {
        view().putInt(descriptor).putShort(POLLIN).putShort((short) 0);
        int result = call(POLL, buffer.address(), 1, longest.toMillis(), 0, 0);
        if (result != -EINTR) {
            checked("poll", result);
        }
    }

    /** Returns a queued datagram, which is valid until the next call. */
    public Optional<ByteBuffer> receive() throws IOException {
        while (true) {
            int bytes = call(RECEIVE, descriptor, buffer.address(), MAX_DATAGRAM_BYTES, 0, 0);
            if (bytes != -ENOBUFS) {
                return bytes == -EAGAIN ? Optional.empty() : Optional.of(view().limit(checked("recv", bytes)));
            }
            hasOverflowed = true;
        }
    }

    /** Returns whether the kernel has dropped datagrams since the last call. */
    public boolean takeOverflow() {
        boolean result = hasOverflowed;
        hasOverflowed = false;
        return result;
    }

    private ByteBuffer view() {
        return buffer.asByteBuffer().order(ByteOrder.nativeOrder());
    }

    /** Arguments are passed in registers, so a function ignores those that it does not take. */
    private static MethodHandle function(String name) {
        return CLibrary.function(
                name, CLibrary.words(ValueLayout.JAVA_INT, 5), Linker.Option.captureCallState("errno"));
    }

    private int call(MethodHandle function, long a, long b, long c, long d, long e) {
        try {
            int result = (int) function.invokeExact(errno, a, b, c, d, e);
            return result < 0 ? -errno.get(ValueLayout.JAVA_INT, 0) : result;
        } catch (Throwable failure) {
            throw new IllegalStateException("a call of the C library failed", failure);
        }
    }

    private static int checked(String call, int result) throws IOException {
        if (result < 0) {
            throw new IOException(call + " failed on a netfilter socket with error " + -result);
        }
        return result;
    }

    @Override
    public void close() {
        int _ = call(CLOSE, descriptor, 0, 0, 0, 0);
        descriptor = -1;
    }
}
