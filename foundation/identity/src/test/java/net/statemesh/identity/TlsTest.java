// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import net.statemesh.machine.Tls;
import org.junit.jupiter.api.Test;

/** {@link Tls} is tested in this module because its own module cannot issue certificates. */
class TlsTest {
    private static final Duration VALIDITY = Duration.ofDays(1);

    private final CertificateAuthority ca = authority();
    private final Identity server =
            ca.issue(new Subject("server.test"), AlternativeNames.NONE, Usage.CLIENT_AND_SERVER, VALIDITY);

    @Test
    void trustRequiresTheRootAndTheHostName() throws IOException {
        TrustManager own = Tls.trust(List.of(ca.certificate()));

        assertThat(handshake(own, "server.test")).isEqualTo(server.certificate());
        assertThatThrownBy(() -> handshake(own, "other.test")).isInstanceOf(SSLHandshakeException.class);
        assertThatThrownBy(() -> handshake(Tls.trust(List.of(authority().certificate())), "server.test"))
                .isInstanceOf(SSLHandshakeException.class);
        assertThatThrownBy(() -> handshake(Tls.platformTrust(), "server.test"))
                .isInstanceOf(SSLHandshakeException.class);
    }

    @Test
    void unverifiedTrustAppliesOnlyItsCheck() throws IOException {
        TrustManager rejecting = Tls.unverifiedTrust(_ -> {
            throw new CertificateException("rejected by the check");
        });

        assertThat(handshake(Tls.unverifiedTrust(_ -> {}), "other.test")).isEqualTo(server.certificate());
        assertThatThrownBy(() -> handshake(rejecting, "server.test")).hasMessageContaining("rejected by the check");
    }

    /** Connects over loopback, expects the name {@code host}, and returns the server's certificate. */
    private Certificate handshake(TrustManager trust, String host) throws IOException {
        SSLContext serving = Tls.context("TLS", Tls.keys(server.key(), server.chain()), Tls.trust(List.of()));
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var threads = Executors.newSingleThreadExecutor();
                ServerSocket listener = serving.getServerSocketFactory().createServerSocket(0, 1, loopback);
                Socket plain = new Socket(loopback, listener.getLocalPort());
                SSLSocket client = (SSLSocket) Tls.context("TLS", null, trust)
                        .getSocketFactory()
                        .createSocket(plain, host, plain.getPort(), true)) {
            var _ = threads.submit(() -> {
                try (Socket accepted = listener.accept()) {
                    return accepted.getInputStream().read();
                }
            });
            SSLParameters parameters = client.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            client.setSSLParameters(parameters);
            client.startHandshake();
            return client.getSession().getPeerCertificates()[0];
        }
    }

    private static CertificateAuthority authority() {
        return CertificateAuthority.create("test", List.of(), VALIDITY, Clock.systemUTC(), new SecureRandom());
    }
}
