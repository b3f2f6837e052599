// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.machine.Parts;

/** Terminates TLS with a certificate of a private CA, as the router does. Clients sign and encode bodies differently over HTTPS. */
final class TlsProxy implements AutoCloseable {
    private final Parts sockets = new Parts();
    private final CertificateAuthority authority =
            CertificateAuthority.create("test", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
    private final ServerSocket listener;

    TlsProxy(InetSocketAddress server) throws IOException, GeneralSecurityException {
        Identity identity = authority.issue(
                new Subject("objects"),
                new AlternativeNames(List.of(), List.of(server.getAddress())),
                Usage.SERVER,
                Duration.ofHours(1));
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry(
                "objects", identity.key(), new char[0], identity.chain().toArray(Certificate[]::new));
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        listener = sockets.keep(context.getServerSocketFactory().createServerSocket(0, 64, server.getAddress()));
        Thread.ofPlatform().daemon().start(() -> accept(server));
    }

    URI endpoint() {
        return URI.create("https://127.0.0.1:" + listener.getLocalPort());
    }

    List<X509Certificate> roots() {
        return List.of(authority.certificate());
    }

    private void accept(InetSocketAddress server) {
        try {
            while (true) {
                Socket client = sockets.keep(listener.accept());
                Socket upstream = sockets.keep(new Socket(server.getAddress(), server.getPort()));
                relay(client, upstream);
                relay(upstream, client);
            }
        } catch (IOException e) {
            // The proxy was closed.
        }
    }

    private static void relay(Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        Thread.ofPlatform().daemon().start(() -> {
            try (to) {
                from.getInputStream().transferTo(to.getOutputStream());
            } catch (IOException e) {
                // One side closed the connection.
            }
        });
    }

    @Override
    public void close() {
        sockets.close();
    }
}
