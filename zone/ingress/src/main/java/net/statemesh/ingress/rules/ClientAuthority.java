// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.rules;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;
import net.statemesh.api.validation.RuleValidation;
import net.statemesh.identity.Trust;

/** Whose certificates let clients in. TLS has only shown that the client has the key: one name may have routes of several authorities. */
public final class ClientAuthority {
    private final X509TrustManager trust;

    ClientAuthority(String pem) {
        trust = Trust.in(RuleValidation.authorities(pem));
    }

    /** The client's subject (RFC 2253) in ASCII; empty for a chain that is not this authority's, not in force or not for clients. */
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
