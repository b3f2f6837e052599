// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.store;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import net.statemesh.files.model.Bytes;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.machine.Tls;

/**
 * The secrets of one file system. The service and its clients present the same certificate, whose CA has signed nothing
 * else and whose CA key was discarded. The TLS fields are in DER.
 */
public record Keys(Bytes dataKey, Bytes authority, Bytes certificate, Bytes privateKey) {
    private static final Duration VALIDITY = Duration.ofDays(365L * 200);

    public static Keys generate() {
        try {
            // The certificates start a day early, so that the clocks of the nodes do not matter.
            Clock yesterday = Clock.offset(Clock.systemUTC(), Duration.ofDays(-1));
            CertificateAuthority ca = CertificateAuthority.create(
                    "StateMesh file system", List.of(), VALIDITY, yesterday, new SecureRandom());
            Identity member = ca.issue(new Subject("member"), AlternativeNames.NONE, Usage.CLIENT_AND_SERVER, VALIDITY);
            return new Keys(
                    Bytes.random(Sealer.KEY_BYTES),
                    new Bytes(ca.certificate().getEncoded()),
                    new Bytes(member.certificate().getEncoded()),
                    new Bytes(member.key().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a new certificate cannot be encoded", e);
        }
    }

    public Sealer sealer() {
        return new Sealer(dataKey);
    }

    public SSLContext tls() {
        try {
            PrivateKey own = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(privateKey.array()));
            return Tls.context(
                    "TLSv1.3", Tls.keys(own, List.of(parse(certificate))), Tls.trust(List.of(parse(authority))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the file system's certificate cannot be used", e);
        }
    }

    private static X509Certificate parse(Bytes der) throws GeneralSecurityException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der.array()));
    }

    @Override
    public String toString() {
        return "Keys[]";
    }
}
