// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;

/** What a router needs from the zone's public CA. A router on an edge machine does not have that CA's key. */
public interface RouterAuthority {
    /** Only informational, because clients check the subject alternative names. */
    Subject SUBJECT = new Subject("StateMesh ingress", "StateMesh");

    X509Certificate certificate();

    /** Returns a new key with a server certificate, or throws a StateMeshException. */
    Identity issue(AlternativeNames names);

    /** Whether {@link #issue} waits for another machine. */
    boolean isRemote();

    /** Returns 32 bytes that only the zone's routers know, and that do not reveal the CA's key. */
    byte[] peerSecret();

    /** Signs with the CA's own key. */
    record Local(CertificateAuthority authority) implements RouterAuthority {
        private static final Duration VALIDITY = Duration.ofDays(90);

        @Override
        public X509Certificate certificate() {
            return authority.certificate();
        }

        @Override
        public Identity issue(AlternativeNames names) {
            return authority.issue(SUBJECT, names, Usage.SERVER, VALIDITY);
        }

        @Override
        public boolean isRemote() {
            return false;
        }

        @Override
        public byte[] peerSecret() {
            try {
                Mac mac = Mac.getInstance("HmacSHA256");
                mac.init(new SecretKeySpec(authority.identity().key().getEncoded(), mac.getAlgorithm()));
                return mac.doFinal("statemesh router peers".getBytes(StandardCharsets.US_ASCII));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this Java runtime has no HMAC-SHA256", e);
            }
        }
    }
}
