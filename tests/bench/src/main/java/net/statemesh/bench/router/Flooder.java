// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.router;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** One kind of flood at a port of 127.0.0.1, from {@value #ADDRESSES} addresses, in a process of its own; prints how much it sent. */
final class Flooder {
    /** A /24 for benchmarks (RFC 2544): the router does not limit loopback addresses. */
    static final String SENDERS = "198.18.0.";

    private static final int ADDRESSES = 8;
    private static final int BUSY_CONNECTIONS = 64;
    private static final int SLOW_CONNECTIONS = 8000;
    private static final int STREAMS_AT_ONCE = 100;
    private static final int BUFFER_BYTES = 1 << 15;
    private static final int TIMEOUT_MILLIS = 2000;

    private final int port;
    private final String host;
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final byte[] hello;
    private final LongAdder sent = new LongAdder();

    private Flooder(int port, String host) throws GeneralSecurityException, IOException {
        this.port = port;
        this.host = host;
        tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        SSLEngine engine = tls.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        ByteBuffer record = ByteBuffer.allocate(BUFFER_BYTES);
        engine.wrap(ByteBuffer.allocate(0), record);
        hello = Arrays.copyOf(record.array(), record.position());
    }

    /** Arguments: kind, port, host, seconds. */
    public static void main(String[] args) throws GeneralSecurityException, IOException, InterruptedException {
        Flooder flooder = new Flooder(Integer.parseInt(args[1]), args[2]);
        int connections = args[0].equals("slow-headers") ? SLOW_CONNECTIONS : BUSY_CONNECTIONS;
        for (int i = 0; i < connections; i++) {
            InetAddress from = InetAddress.ofLiteral(SENDERS + (1 + i % ADDRESSES));
            Thread.startVirtualThread(() -> flooder.again(args[0], from));
        }
        Thread.sleep(Duration.ofSeconds(Integer.parseInt(args[3])));
        System.out.println(flooder.sent.sum() + " packets transmitted");
    }

    private void again(String kind, InetAddress from) {
        while (true) {
            try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port, from, 0)) {
                socket.setSoLinger(true, 0);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                switch (kind) {
                    case "handshakes" -> handshake(socket);
                    case "resets" -> resets(socket);
                    case "slow-headers" -> slowly(socket);
                    default -> requests(socket);
                }
            } catch (IOException _) {
                sent.increment(); // a connection that was turned away is part of the flood
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    /** The same ClientHello again and again: it costs the sender nothing, and the router a key exchange and a signature. */
    private void handshake(Socket socket) throws IOException {
        socket.getOutputStream().write(hello);
        var _ = socket.getInputStream().read();
        sent.increment();
    }

    private void resets(Socket plain) throws IOException {
        SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        parameters.setServerNames(List.of(new SNIHostName(host)));
        socket.setSSLParameters(parameters);
        OutputStream out = socket.getOutputStream();
        out.write(latin("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"));
        // HPACK: GET, https, then :path and :authority as literals
        byte[] fields =
                latin("\202\207\4" + (char) Site.PATH.length() + Site.PATH + "\1" + (char) host.length() + host);
        int stream = 1;
        while (true) {
            ByteBuffer frames = ByteBuffer.allocate(BUFFER_BYTES);
            for (int i = 0; i < STREAMS_AT_ONCE; i++) {
                frames.putInt(fields.length << 8 | 1)
                        .put((byte) 5)
                        .putInt(stream)
                        .put(fields);
                frames.putInt(4 << 8 | 3).put((byte) 0).putInt(stream).putInt(8);
                stream += 2;
            }
            out.write(frames.array(), 0, frames.position());
            sent.add(STREAMS_AT_ONCE);
        }
    }

    private void slowly(Socket socket) throws IOException, InterruptedException {
        socket.getOutputStream().write(latin("GET " + Site.PATH + " HTTP/1.1\r\nHost: " + host + "\r\n"));
        while (true) {
            Thread.sleep(Duration.ofSeconds(1));
            socket.getOutputStream().write(latin("X: y\r\n"));
            sent.increment();
        }
    }

    private void requests(Socket socket) throws IOException {
        byte[] request = latin("GET " + Site.PATH + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
        byte[] answer = new byte[BUFFER_BYTES];
        do {
            socket.getOutputStream().write(request);
            sent.increment();
        } while (socket.getInputStream().read(answer) > 0);
    }

    private static byte[] latin(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
