// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The certificates by which a cluster's API server is known, in PEM, letter for letter as the cluster has them. */
public record ClusterAuthority(String pem) {
    static Optional<ClusterAuthority> parse(String pem) {
        ClusterAuthority authority = new ClusterAuthority(pem);
        try {
            return authority.certificates().isEmpty() ? Optional.empty() : Optional.of(authority);
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    public X509Certificate certificate() {
        return all().getFirst();
    }

    /** A zone that {@code zone create} built has two during a rotation, and otherwise one. */
    public List<X509Certificate> all() {
        try {
            return certificates();
        } catch (CertificateException e) {
            throw new IllegalStateException("these certificates were parsed before", e);
        }
    }

    /** As a kubeconfig has it. */
    public String base64() {
        return Base64.getEncoder().encodeToString(bytes());
    }

    private List<X509Certificate> certificates() throws CertificateException {
        return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bytes())).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    private byte[] bytes() {
        return pem.getBytes(StandardCharsets.UTF_8);
    }
}
