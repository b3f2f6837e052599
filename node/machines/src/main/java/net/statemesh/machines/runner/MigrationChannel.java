// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.machine.Json;
import net.statemesh.machine.Tls;

/**
 * The connection between the two runners of a live migration. It uses mutual TLS with one certificate, which only these
 * two pods have. The messages follow in the order of their declaration.
 */
final class MigrationChannel implements Closeable {
    /**
     * From the source.
     *
     * @param streamKey the pre-shared TLS key for the stream between the two QEMU processes, in hexadecimal
     * @param sizes the bytes of each {@link Drive}, by its node
     */
    record Offer(List<String> cpu, boolean isTiny, Map<String, Long> sizes, String streamKey, String ticket) {
        @Override
        public String toString() {
            return "offer " + ticket;
        }
    }

    /** From the target, once its QEMU accepts the stream. */
    record Listening(int port) {}

    /**
     * From the source, once its guest is paused and completely sent.
     *
     * @param scrollback the console's recent output, in Base64
     * @param pausedMillis how long the guest has been paused so far
     */
    record Sent(String scrollback, long pausedMillis) {}

    /** From the target, once the guest executes there. */
    record Resumed() {}

    static final Duration RESPONSE_LIMIT = Duration.ofSeconds(30);

    /** How long the copy of the guest's memory may take. */
    static final Duration COPY_LIMIT = Duration.ofMinutes(30);

    private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(10);
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    private final SSLSocket socket;

    private MigrationChannel(SSLSocket socket) {
        this.socket = socket;
    }

    static MigrationChannel open(Socket plain, Path identity, boolean isClient) throws IOException {
        plain.setTcpNoDelay(true);
        plain.setSoTimeout((int) HANDSHAKE_LIMIT.toMillis());
        SSLSocket socket =
                (SSLSocket) context(identity).getSocketFactory().createSocket(plain, null, plain.getPort(), true);
        socket.setUseClientMode(isClient);
        socket.setNeedClientAuth(true);
        socket.setEnabledProtocols(new String[] {"TLSv1.3"});
        socket.startHandshake();
        return new MigrationChannel(socket);
    }

    String peerAddress() {
        return socket.getInetAddress().getHostAddress();
    }

    void send(Record message) throws IOException {
        byte[] bytes = Json.standard().writeValueAsBytes(message);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    <T extends Record> T receive(Class<T> type, Duration limit) throws IOException {
        socket.setSoTimeout((int) limit.toMillis());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        try {
            int length = in.readInt();
            if (length < 0 || length > MAX_MESSAGE_BYTES) {
                throw new IOException("the other pod sent a message of " + length + " bytes");
            }
            return Json.standard().readValue(in.readNBytes(length), type);
        } catch (EOFException e) {
            throw new IOException("the other pod closed the connection", e);
        }
    }

    private static SSLContext context(Path identity) throws IOException {
        try (InputStream pem = Files.newInputStream(identity.resolve(RunnerPod.CERTIFICATE))) {
            List<Certificate> certificate =
                    List.of(CertificateFactory.getInstance("X.509").generateCertificate(pem));
            byte[] key = Base64.getMimeDecoder()
                    .decode(Files.readString(identity.resolve(RunnerPod.KEY)).replaceAll("-----.*-----", ""));
            PrivateKey own = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
            return Tls.context("TLSv1.3", Tls.keys(own, certificate), Tls.trust(certificate));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("the migration's certificate cannot be used", e);
        }
    }

    @Override
    public void close() throws IOException {
        // Otherwise, closing waits for the peer's response.
        if (!socket.isClosed()) {
            socket.setSoTimeout(1);
        }
        socket.close();
    }
}
