// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Usage;
import net.statemesh.ingress.route.LiveRoutes;
import net.statemesh.ingress.tls.HostCertificates;
import net.statemesh.ingress.tls.RouterAuthority;
import net.statemesh.ingress.tls.SniContexts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A router whose certificates another machine signs. */
class RemoteCertificatesTest {
    private static final List<String> NAMES = List.of("a.example.test");

    private final Remote authority = new Remote();
    private Instant now = Instant.now();

    @Test
    void aCertificateThatCannotBeRenewedServesUntilItExpires(@TempDir Path folder) {
        HostCertificates certificates = new HostCertificates(authority, folder, 4, () -> now);
        Identity first = certificates.get(NAMES);
        authority.isDown = true;

        now = now.plus(Duration.ofDays(25));
        assertThat(certificates.get(NAMES).chain()).isEqualTo(first.chain());
        now = now.plus(Duration.ofDays(5));
        assertThatThrownBy(() -> certificates.get(NAMES)).hasMessageContaining("is down");
    }

    @Test
    void quicDoesNotWaitForTheSignatureOnItsEventLoop(@TempDir Path folder) {
        List<Runnable> later = new ArrayList<>();
        SniContexts contexts = new SniContexts(
                new HostCertificates(authority, folder, 4, () -> now),
                new LiveRoutes(),
                SslProvider.JDK,
                later::add,
                4,
                () -> now);

        assertThat(contexts.forQuic(null)).isNull();
        later.forEach(Runnable::run);
        assertThat(contexts.forQuic(null)).isNotNull();
    }

    private static final class Remote implements RouterAuthority {
        final CertificateAuthority signer = CertificateAuthority.create(
                "test", List.of(), Duration.ofDays(99), Clock.systemUTC(), new SecureRandom());
        boolean isDown;

        @Override
        public X509Certificate certificate() {
            return signer.certificate();
        }

        @Override
        public Identity issue(AlternativeNames names) {
            if (isDown) {
                throw new StateMeshException(IngressErrors.BAD_CONFIG, "the signer is down.");
            }
            return signer.issue(SUBJECT, names, Usage.SERVER, Duration.ofDays(28));
        }

        @Override
        public boolean isRemote() {
            return true;
        }

        @Override
        public byte[] peerSecret() {
            return new byte[32];
        }
    }
}
