// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.wire;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import net.statemesh.files.config.Addresses;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Cbor;

/** One connection. Each side first sends {@link #PROTOCOL}. One thread may receive while others send. */
public final class Channel implements AutoCloseable {
    /** "SMF" and the protocol version. */
    private static final int PROTOCOL = 0x534d4601;

    private static final int MAX_FRAME_BYTES = 8 << 20;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(20);

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final ReentrantLock sending = new ReentrantLock();

    private Channel(Socket socket, SSLContext tls, boolean isClient, Duration silence) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) HANDSHAKE_TIMEOUT.toMillis());
        SSLSocket secure = (SSLSocket) tls.getSocketFactory().createSocket(socket, null, socket.getPort(), true);
        secure.setEnabledProtocols(new String[] {"TLSv1.3"});
        secure.setUseClientMode(isClient);
        secure.setNeedClientAuth(true);
        in = new DataInputStream(new BufferedInputStream(secure.getInputStream(), BUFFER_BYTES));
        out = new DataOutputStream(new BufferedOutputStream(secure.getOutputStream(), BUFFER_BYTES));
        out.writeInt(PROTOCOL);
        out.flush();
        if (in.readInt() != PROTOCOL) {
            throw new IOException(
                    "the peer has another protocol version: upgrade the older of the mount and the metadata service");
        }
        socket.setSoTimeout((int) silence.toMillis());
    }

    /** {@link #receive} fails if nothing arrives for {@code silence}. */
    public static Channel connect(InetSocketAddress address, SSLContext tls, Duration connectTimeout, Duration silence)
            throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(Addresses.resolve(address), (int) connectTimeout.toMillis());
            return new Channel(socket, tls, true, silence);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    public static Channel accept(Socket socket, SSLContext tls, Duration silence) throws IOException {
        try {
            return new Channel(socket, tls, false, silence);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    public void send(List<?> values) throws IOException {
        List<Bytes> frames = values.stream().map(Cbor::encode).toList();
        sending.lock();
        try {
            for (Bytes frame : frames) {
                out.writeInt(frame.length());
                out.write(frame.array());
            }
            out.flush();
        } finally {
            sending.unlock();
        }
    }

    public <T> T receive(Class<T> type) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_FRAME_BYTES) {
            throw new IOException("a frame has " + length + " bytes, and the limit is " + MAX_FRAME_BYTES);
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        try {
            return Cbor.decode(new Bytes(frame), type);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Closes the TCP connection without a TLS alert, which could block behind a stalled sender. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // The descriptor is released in any case.
        }
    }
}
