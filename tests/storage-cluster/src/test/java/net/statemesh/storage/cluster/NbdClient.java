// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** Sends the NBD requests that well-behaved clients refuse to send. */
final class NbdClient implements AutoCloseable {
    static final int TRIM = 4;
    static final int WRITE_ZEROES = 6;
    static final int NO_HOLE = 2;
    static final int EINVAL = 22;
    static final int ENOSPC = 28;

    private final SocketChannel channel;
    private final InputStream in;

    NbdClient(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        in = Channels.newInputStream(channel);
    }

    void greet(int flags) throws IOException {
        var _ = in.readNBytes(18);
        send(ByteBuffer.allocate(4).putInt(flags));
    }

    /** For a client that asked for no padding. */
    void chooseDefaultExport() throws IOException {
        send(ByteBuffer.allocate(16).putLong(0x49484156454F5054L).putInt(1).putInt(0));
        var _ = in.readNBytes(10);
    }

    /** Sends a request without a payload, and returns the error number of the reply. */
    int request(int type, int flags, long offset, int length) throws IOException {
        send(ByteBuffer.allocate(28)
                .putInt(0x25609513)
                .putShort((short) flags)
                .putShort((short) type)
                .putLong(1)
                .putLong(offset)
                .putInt(length));
        return ByteBuffer.wrap(in.readNBytes(16)).getInt(4);
    }

    boolean isDisconnected() throws IOException {
        return in.read() < 0;
    }

    private void send(ByteBuffer message) throws IOException {
        channel.write(message.flip());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
