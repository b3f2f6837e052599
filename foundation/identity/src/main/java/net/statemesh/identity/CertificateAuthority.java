// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A root CA that signs end-entity certificates directly (EC P-256, SHA-256, path length 0). It signs any subject and
 * names, even outside its name constraints, so callers must authorize them. Instances are thread-safe.
 */
public final class CertificateAuthority {
    /** Certificates are backdated by this much, so that a peer with a slow clock accepts them. */
    public static final Duration BACKDATED = Duration.ofMinutes(5);

    private static final int SERIAL_BITS = 128;
    private static final String SIGNATURE = "SHA256withECDSA";

    private final Identity root;
    private final Clock clock;
    private final SecureRandom random;

    private CertificateAuthority(Identity root, Clock clock, SecureRandom random) {
        this.root = root;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Creates a root CA.
     *
     * @param permittedDomains the DNS name constraints (RFC 5280, 4.2.1.10), which also exclude all IP addresses;
     *     empty for an unconstrained CA
     */
    public static CertificateAuthority create(
            String commonName, List<String> permittedDomains, Duration validity, Clock clock, SecureRandom random) {
        KeyPair keys = generateKeys(random);
        X500Name name = new Subject(commonName).toX500();
        Instant now = clock.instant();
        try {
            X509v3CertificateBuilder builder =
                    builder(name, serial(random), now.minus(BACKDATED), now.plus(validity), name, keys.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
            if (!permittedDomains.isEmpty()) {
                builder.addExtension(Extension.nameConstraints, true, PermittedDomains.constraints(permittedDomains));
            }
            return new CertificateAuthority(
                    new Identity(List.of(signed(builder, keys, random)), keys.getPrivate()), clock, random);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw IdentityErrors.notSigned("the CA '%s' could not be created".formatted(commonName), e);
        }
    }

    public static CertificateAuthority of(Identity root, Clock clock, SecureRandom random) {
        return new CertificateAuthority(root, clock, random);
    }

    /** Reads a CA that {@link #store} wrote. */
    public static CertificateAuthority load(Path certificateFile, Path keyFile, Clock clock, SecureRandom random) {
        return new CertificateAuthority(Identity.load(certificateFile, keyFile), clock, random);
    }

    /**
     * Reads the CA, or creates and stores it if its certificate file does not exist. Calls for the same files must not
     * overlap.
     */
    public static CertificateAuthority loadOrCreate(
            Path certificateFile,
            Path keyFile,
            String commonName,
            List<String> permittedDomains,
            Duration validity,
            Clock clock,
            SecureRandom random) {
        if (Files.exists(certificateFile)) {
            return load(certificateFile, keyFile, clock, random);
        }
        CertificateAuthority made = create(commonName, permittedDomains, validity, clock, random);
        made.store(certificateFile, keyFile);
        return made;
    }

    /** Writes the certificate and the key with mode 0600. */
    public void store(Path certificateFile, Path keyFile) {
        root.store(certificateFile, keyFile);
    }

    /** Returns the root's certificate and key. */
    public Identity identity() {
        return root;
    }

    /** Returns the root certificate, which peers trust. */
    public X509Certificate certificate() {
        return root.certificate();
    }

    /** Generates a key and issues a certificate for it. */
    public Identity issue(Subject subject, AlternativeNames names, Usage usage, Duration validity) {
        KeyPair keys = generateKeys(random);
        return new Identity(List.of(sign(keys.getPublic(), subject, names, usage, validity)), keys.getPrivate());
    }

    /** Signs the request's key, and ignores the subject and names that it asks for. */
    public X509Certificate sign(
            CertificateRequest request, Subject subject, AlternativeNames names, Usage usage, Duration validity) {
        return sign(request.key(), subject, names, usage, validity);
    }

    /** Signs a key; the certificate never outlives the root. */
    public X509Certificate sign(
            PublicKey key, Subject subject, AlternativeNames names, Usage usage, Duration validity) {
        if (!validity.isPositive()) {
            throw new IllegalArgumentException("a certificate is valid for a positive time: " + validity);
        }
        Instant now = clock.instant();
        Instant rootEnd = certificate().getNotAfter().toInstant();
        Instant end = now.plus(validity).isBefore(rootEnd) ? now.plus(validity) : rootEnd;
        X500Name issuer =
                X500Name.getInstance(certificate().getSubjectX500Principal().getEncoded());
        try {
            X509v3CertificateBuilder builder =
                    builder(issuer, serial(random), now.minus(BACKDATED), end, subject.toX500(), key);
            JcaX509ExtensionUtils extensions = new JcaX509ExtensionUtils();
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.extendedKeyUsage, false, usage.extension());
            builder.addExtension(Extension.subjectKeyIdentifier, false, extensions.createSubjectKeyIdentifier(key));
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    extensions.createAuthorityKeyIdentifier(certificate().getPublicKey()));
            if (!names.isEmpty()) {
                builder.addExtension(Extension.subjectAlternativeName, false, names.toGeneralNames());
            }
            return signed(builder, new KeyPair(certificate().getPublicKey(), root.key()), random);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw IdentityErrors.notSigned("no certificate for '%s'".formatted(subject.commonName()), e);
        }
    }

    /** Generates an EC P-256 key pair. */
    public static KeyPair generateKeys(SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw IdentityErrors.notSigned("this Java runtime cannot generate EC P-256 keys", e);
        }
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, BigInteger serial, Instant start, Instant end, X500Name subject, PublicKey key) {
        return new JcaX509v3CertificateBuilder(issuer, serial, seconds(start), seconds(end), subject, key);
    }

    private static Date seconds(Instant instant) {
        return Date.from(instant.truncatedTo(ChronoUnit.SECONDS));
    }

    private static BigInteger serial(SecureRandom random) {
        return new BigInteger(SERIAL_BITS, random).max(BigInteger.ONE);
    }

    private static X509Certificate signed(X509v3CertificateBuilder builder, KeyPair signer, SecureRandom random)
            throws OperatorCreationException, GeneralSecurityException {
        var contentSigner =
                new JcaContentSignerBuilder(SIGNATURE).setSecureRandom(random).build(signer.getPrivate());
        return new JcaX509CertificateConverter().getCertificate(builder.build(contentSigner));
    }
}
