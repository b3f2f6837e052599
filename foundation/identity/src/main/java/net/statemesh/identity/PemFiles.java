// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.machine.AtomicFile;

/** Reads and writes PEM (RFC 7468): certificate chains with the leaf first, and EC private keys as PKCS #8. */
public final class PemFiles {
    /** Exceeds any real chain, and keeps a wrong path from exhausting memory. */
    static final int MAX_PEM_BYTES = 1 << 20;

    private static final Base64.Encoder BASE64 = Base64.getMimeEncoder(64, new byte[] {'\n'});
    private static final Pattern KEY_BLOCK =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

    private PemFiles() {}

    /** Reads all certificates of a file in order, and fails if there is none. */
    public static List<X509Certificate> readCertificates(Path file) {
        try {
            List<X509Certificate> certificates = parseCertificates(readBounded(file));
            if (certificates.isEmpty()) {
                throw IdentityErrors.unreadable(file, "certificates in PEM form: it holds none", null);
            }
            return certificates;
        } catch (IOException | GeneralSecurityException e) {
            throw IdentityErrors.unreadable(file, "certificates in PEM form", e);
        }
    }

    public static PrivateKey readKey(Path file) {
        try {
            return parseKey(new String(readBounded(file), StandardCharsets.US_ASCII))
                    .orElseThrow(() -> IdentityErrors.unreadable(file, "a PKCS #8 private key in PEM form", null));
        } catch (IOException | GeneralSecurityException e) {
            throw IdentityErrors.unreadable(file, "an EC private key in PEM form", e);
        }
    }

    /** Writes a chain, leaf first, readable by the owner only. */
    public static void writeCertificates(Path file, List<X509Certificate> chain) {
        IdentityFiles.write(file, text(chain).getBytes(StandardCharsets.US_ASCII), AtomicFile.OWNER_ONLY);
    }

    /** Writes world-readable certificates, such as the CA that customers trust. */
    public static void publishCertificates(Path file, List<X509Certificate> chain) {
        IdentityFiles.write(file, text(chain).getBytes(StandardCharsets.US_ASCII), AtomicFile.READABLE_BY_ALL);
    }

    /** Writes a private key, readable by the owner only. */
    public static void writeKey(Path file, PrivateKey key) {
        IdentityFiles.write(file, text(key).getBytes(StandardCharsets.US_ASCII), AtomicFile.OWNER_ONLY);
    }

    public static String text(List<X509Certificate> chain) {
        StringBuilder pem = new StringBuilder();
        for (X509Certificate certificate : chain) {
            try {
                pem.append(block("CERTIFICATE", certificate.getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new IllegalArgumentException("certificate without an encoding", e);
            }
        }
        return pem.toString();
    }

    /** Returns the key in PEM form, which must stay secret. */
    public static String text(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    static String block(String label, byte[] der) {
        return "-----BEGIN %s-----%n%s%n-----END %s-----%n"
                .formatted(label, BASE64.encodeToString(der), label)
                .replace(System.lineSeparator(), "\n");
    }

    /** Returns empty if the text contains no PKCS #8 key. */
    static Optional<PrivateKey> parseKey(String pem) throws GeneralSecurityException {
        Matcher block = KEY_BLOCK.matcher(pem);
        return block.find()
                ? Optional.of(KeyFactory.getInstance("EC")
                        .generatePrivate(
                                new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(block.group(1)))))
                : Optional.empty();
    }

    public static List<X509Certificate> parseCertificates(byte[] pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem)).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    private static byte[] readBounded(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_PEM_BYTES + 1);
            if (bytes.length > MAX_PEM_BYTES) {
                throw new IOException("longer than " + MAX_PEM_BYTES + " bytes");
            }
            return bytes;
        }
    }
}
