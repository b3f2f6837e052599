// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509TrustManager;
import net.statemesh.machine.Tls;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.ZoneKey;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * TLS 1.3 with a server that is identified by the zone key alone, so that no expiry date or clock can break the mesh.
 */
final class ZoneTls {
    private static final String PROTOCOL = "TLSv1.3";
    /** RFC 8410, 3. */
    private static final ASN1ObjectIdentifier ED25519 = new ASN1ObjectIdentifier("1.3.101.112");
    /** RFC 5280, 4.1.2.5. */
    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

    private ZoneTls() {}

    static SSLContext server(SigningKey key) throws IOException {
        try {
            X500Name name = new X500Name("CN=statemesh:mesh");
            X509Certificate certificate = new JcaX509CertificateConverter()
                    .getCertificate(new X509v3CertificateBuilder(
                                    name,
                                    BigInteger.ONE,
                                    Date.from(Instant.EPOCH),
                                    Date.from(NO_EXPIRY),
                                    name,
                                    keyInfo(key.zoneKey()))
                            .build(new JcaContentSignerBuilder("Ed25519").build(key.privateKey())));
            return Tls.context(PROTOCOL, Tls.keys(key.privateKey(), List.of(certificate)), Tls.trust(List.of()));
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IOException("the signing key cannot be used for TLS", e);
        }
    }

    static SSLSocket accept(SSLContext server, Socket socket) throws IOException {
        return restricted(server.getSocketFactory().createSocket(socket, null, true));
    }

    static SSLSocket connect(ZoneKey key, Socket socket) throws IOException {
        return restricted(Tls.context(PROTOCOL, null, new Pinned(key))
                .getSocketFactory()
                .createSocket(socket, socket.getInetAddress().getHostAddress(), socket.getPort(), true));
    }

    private static SSLSocket restricted(Socket socket) throws IOException {
        SSLSocket tls = (SSLSocket) socket;
        tls.setEnabledProtocols(new String[] {PROTOCOL});
        tls.setTcpNoDelay(true);
        return tls;
    }

    private static SubjectPublicKeyInfo keyInfo(ZoneKey key) {
        return new SubjectPublicKeyInfo(new AlgorithmIdentifier(ED25519), key.bytes());
    }

    private record Pinned(ZoneKey key) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            if (!SubjectPublicKeyInfo.getInstance(chain[0].getPublicKey().getEncoded())
                    .equals(keyInfo(key))) {
                throw new CertificateException("the server does not hold this zone's key");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("members do not use certificates");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
