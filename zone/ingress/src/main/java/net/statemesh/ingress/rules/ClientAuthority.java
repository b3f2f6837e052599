// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.rules;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;
import net.statemesh.api.validation.RuleValidation;
import net.statemesh.machine.Tls;

/**
 * The CAs that a route trusts for client certificates. The TLS handshake only proves possession of the key, because
 * routes of one host may trust different CAs.
 */
public final class ClientAuthority {
    private final X509TrustManager trust;

    ClientAuthority(String pem) {
        trust = Tls.trust(RuleValidation.authorities(pem));
    }

    /**
     * Returns the client's subject (RFC 2253) in ASCII, or empty unless the chain is trusted, unexpired and valid for
     * clients.
     */
    public Optional<String> subjectOf(List<X509Certificate> chain) {
        if (chain.isEmpty()) {
            return Optional.empty();
        }
        try {
            trust.checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
        } catch (CertificateException _) {
            return Optional.empty();
        }
        StringBuilder subject = new StringBuilder();
        for (byte each : chain.getFirst().getSubjectX500Principal().getName().getBytes(StandardCharsets.UTF_8)) {
            subject.append(
                    each >= ' ' && each < Byte.MAX_VALUE ? String.valueOf((char) each) : "\\%02X".formatted(each));
        }
        return Optional.of(subject.toString());
    }
}
