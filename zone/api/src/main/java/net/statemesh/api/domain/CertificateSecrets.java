// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.domain;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Where the master keeps what authorities issue, and routers find it: a Secret for each domain, and one named as the zone for its wildcard. */
public final class CertificateSecrets {
    /** Routers may read its Secrets, and no others. */
    public static final String NAMESPACE = "statemesh-certificates";

    /** Key: PEM. */
    public static final String CHAIN = "tls.crt";
    /** Key: PEM. */
    public static final String KEY = "tls.key";
    /** Key: the values of {@code _acme-challenge}, a line each. */
    public static final String DNS_PROOFS = "dns-01";
    /** Key: what follows the token in an answer to HTTP-01. */
    public static final String THUMBPRINT = "http-01";

    private CertificateSecrets() {}

    /** Empty where it has no such key. */
    public static String text(@Nullable Secret secret, String key) {
        String base64 = secret == null || secret.getData() == null
                ? null
                : secret.getData().get(key);
        return base64 == null ? "" : new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }
}
