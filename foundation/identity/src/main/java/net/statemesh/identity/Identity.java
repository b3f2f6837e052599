// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;

/**
 * A certificate chain and its private key, with which a process authenticates.
 *
 * @param chain the leaf first, then intermediates, without the root, unless this is the CA's own identity
 * @param key the leaf's private key, which is never printed
 */
public record Identity(List<X509Certificate> chain, PrivateKey key) {
    /** A certificate is due for renewal after this many thirds of its lifetime. */
    private static final int ROTATE_AFTER_THIRDS = 2;

    public Identity {
        chain = List.copyOf(chain);
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("an identity needs a certificate");
        }
    }

    /**
     * Reads both files and checks that they belong together, which the constructor does not. The key must be EC. Expiry
     * and issuer are not checked.
     */
    public static Identity load(Path certificateFile, Path keyFile) {
        Identity identity = new Identity(PemFiles.readCertificates(certificateFile), PemFiles.readKey(keyFile));
        if (!belongTogether(identity.certificate().getPublicKey(), identity.key)) {
            throw new StateMeshException(
                    IdentityErrors.MISMATCH,
                    "%s is not the certificate of the key %s".formatted(certificateFile, keyFile),
                    List.of("subject " + identity.certificate().getSubjectX500Principal()),
                    List.of("remove both files so that they are issued again"));
        }
        return identity;
    }

    /** Parses a chain and its EC key in PEM form. Returns empty if they are invalid or do not match. */
    public static Optional<Identity> parse(String chain, String key) {
        try {
            List<X509Certificate> certificates = PemFiles.parseCertificates(chain.getBytes(StandardCharsets.US_ASCII));
            return PemFiles.parseKey(key)
                    .filter(own -> !certificates.isEmpty()
                            && belongTogether(certificates.getFirst().getPublicKey(), own))
                    .map(own -> new Identity(certificates, own));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Writes both files with mode 0600. The key comes first, so that a certificate never exists without one. */
    public void store(Path certificateFile, Path keyFile) {
        PemFiles.writeKey(keyFile, key);
        PemFiles.writeCertificates(certificateFile, chain);
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }

    public Subject subject() {
        return Subject.of(certificate());
    }

    /** Checks only the signature of the leaf. */
    public boolean isIssuedBy(X509Certificate authority) {
        try {
            certificate().verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** Returns whether two thirds of the lifetime have passed, so that renewal is due. */
    public boolean expiresSoon(Instant now) {
        Instant start = certificate().getNotBefore().toInstant();
        Duration lifetime = Duration.between(start, certificate().getNotAfter().toInstant());
        return !now.isBefore(
                start.plus(lifetime.multipliedBy(ROTATE_AFTER_THIRDS).dividedBy(3)));
    }

    @Override
    public String toString() {
        return "Identity[" + certificate().getSubjectX500Principal() + "]";
    }

    static boolean belongTogether(PublicKey publicKey, PrivateKey privateKey) {
        byte[] challenge = "statemesh key check".getBytes(StandardCharsets.US_ASCII);
        try {
            Signature signer = Signature.getInstance("SHA256withECDSA");
            signer.initSign(privateKey, new SecureRandom());
            signer.update(challenge);
            byte[] signature = signer.sign();
            Signature verifier = Signature.getInstance("SHA256withECDSA");
            verifier.initVerify(publicKey);
            verifier.update(challenge);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
