// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.PermittedDomains;
import net.statemesh.launcher.LauncherErrors;

/**
 * The public authority of a zone, which vouches for the names that customers open.
 *
 * @param pem its certificate
 * @param domains it can vouch for names at or below them, and for no others
 * @param name in stores of certificates: of the first domain, and of this very certificate, as a zone that is made anew has another
 */
record Authority(String pem, List<String> domains, String name) {
    private static final int SHOWN_DIGITS = 8;

    /** From {@code ca.crt}. One that could vouch for somebody else's names is refused: it has no business in a browser. */
    static Authority read(Path file) {
        if (!Files.exists(file)) {
            throw new StateMeshException(
                    LauncherErrors.NO_AUTHORITY,
                    "there is no " + file + ".",
                    List.of("a zone creates it at its first start"),
                    List.of("statemesh up", "name another zone: --data DIR"));
        }
        X509Certificate certificate = PemFiles.readCertificates(file).getFirst();
        List<String> domains = PermittedDomains.of(certificate);
        if (domains.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.VOUCHES_FOR_ALL,
                    file
                            + " has no name constraint and could sign for any site, so it is not added to any trust store.",
                    List.of("subject " + certificate.getSubjectX500Principal()),
                    List.of("use it for single requests: curl --cacert " + file + " URL"));
        }
        return new Authority(
                PemFiles.text(List.of(certificate)),
                domains,
                "statemesh-" + domains.getFirst() + "-" + fingerprint(certificate));
    }

    private static String fingerprint(X509Certificate certificate) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
            return HexFormat.of().formatHex(digest).substring(0, SHOWN_DIGITS);
        } catch (NoSuchAlgorithmException | CertificateEncodingException e) {
            throw new IllegalStateException("every Java platform has SHA-256, and the certificate was just read", e);
        }
    }
}
