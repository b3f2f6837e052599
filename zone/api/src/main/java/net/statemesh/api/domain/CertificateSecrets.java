// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.domain;

import io.fabric8.kubernetes.api.model.Secret;
import net.statemesh.api.SecretData;
import org.jspecify.annotations.Nullable;

/**
 * The layout of the Secrets in which the master stores ACME certificates for routers: one per domain, and one named
 * after the zone for its wildcard.
 */
public final class CertificateSecrets {
    /** Routers may read Secrets only in this namespace. */
    public static final String NAMESPACE = "statemesh-certificates";

    /** The Secret entry with the certificate chain, in PEM. */
    public static final String CHAIN = "tls.crt";
    /** The Secret entry with the private key, in PEM. */
    public static final String KEY = "tls.key";
    /** The Secret entry with the TXT values of {@code _acme-challenge} for DNS-01 challenges, one per line. */
    public static final String DNS_PROOFS = "dns-01";
    /** The Secret entry with the ACME account's thumbprint, which follows the token in an HTTP-01 response. */
    public static final String THUMBPRINT = "http-01";

    private CertificateSecrets() {}

    /** Returns the decoded value, or an empty string if it is missing. */
    public static String text(@Nullable Secret secret, String key) {
        return SecretData.entry(secret, key);
    }
}
