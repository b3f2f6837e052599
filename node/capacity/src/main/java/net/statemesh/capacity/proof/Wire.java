// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import net.statemesh.machine.Sha256;

/**
 * A connection between the verifier and a prover. It begins with the hash of the token, and each request begins with one of the
 * codes below. Both ends have the same release, because the master packs the prover's image.
 */
final class Wire implements Closeable {
    /** Requests that the prover compile its code. The response is one byte. */
    static final int WARM_UP = 1;

    /** Has the lanes, the squarings and each lane's input. The response has the first coefficient of each result. */
    static final int SQUARE = 2;

    /** Requests the proofs of those results. */
    static final int PROVE = 3;

    /** Has a medium, a total number of chunks, a seed and a number of threads. The response is one byte. */
    static final int FILL = 4;

    /** Has a medium, a number of chunks and a seed. The response has the values of the {@link Walk}. */
    static final int WALK = 5;

    /** Has a seed and a number of blocks. The response is that many pseudorandom blocks. */
    static final int SEND = 6;

    static final int SEED_BYTES = 32;
    static final int BLOCK_BYTES = 1024;
    private static final int MAX_FIELD_BYTES = 512;
    private static final int CONNECT_MILLIS = 5000;

    final DataInputStream in;
    final DataOutputStream out;
    private final Socket socket;

    Wire(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    /** Opens a connection that closes when a thread that uses it is interrupted. */
    static Wire connect(Target target) throws IOException {
        Socket socket;
        try {
            socket = SocketChannel.open().socket();
        } catch (IOException e) {
            throw new UncheckedIOException("the verifier cannot open a socket", e);
        }
        try {
            socket.connect(target.address(), CONNECT_MILLIS);
            Wire wire = new Wire(socket);
            wire.out.write(greeting(target.token()));
            return wire;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    static byte[] greeting(String token) {
        return Sha256.of(token.getBytes(StandardCharsets.UTF_8));
    }

    byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    byte[] readField() throws IOException {
        int length = in.readUnsignedShort();
        if (length < 1 || length > MAX_FIELD_BYTES) {
            throw new ProtocolException("a field has " + length + " bytes; 1 to " + MAX_FIELD_BYTES + " are accepted");
        }
        return read(length);
    }

    void writeField(byte[] bytes) throws IOException {
        out.writeShort(bytes.length);
        out.write(bytes);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
