// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A node's certificate and key, each as Base64 of PEM. Pure.
 *
 * @param algorithm of the key, which the client library does not find out by itself
 */
record NodeCredentials(String certificates, String key, String algorithm) {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z ]+)-----[^-]+-----END \\1-----");

    /** Empty while they are half written, and once they have expired. */
    static Optional<NodeCredentials> parse(String pem, Instant now) {
        byte[] certificates = blocks(pem, "CERTIFICATE");
        byte[] key = blocks(pem, "PRIVATE KEY");
        try {
            X509Certificate own = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificates));
            Base64.Encoder base64 = Base64.getEncoder();
            return key.length == 0 || own.getNotAfter().toInstant().isBefore(now)
                    ? Optional.empty()
                    : Optional.of(new NodeCredentials(
                            base64.encodeToString(certificates),
                            base64.encodeToString(key),
                            own.getPublicKey().getAlgorithm()));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "NodeCredentials[" + algorithm + "]";
    }

    private static byte[] blocks(String pem, String kind) {
        return BLOCK.matcher(pem)
                .results()
                .filter(block -> block.group(1).endsWith(kind))
                .map(block -> block.group() + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.US_ASCII);
    }
}
