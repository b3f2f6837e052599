// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.identity.Identity;
import org.jspecify.annotations.Nullable;

/** A domain's Secret: its certificate, and all that the next master needs to go on with an order. Each change is written at once. */
final class KeptCertificate {
    /** Directory of the authority that has issued the certificate. */
    static final String ISSUER = "issuer";

    static final String RENEW_AT = "renew-at";
    static final String ASK_AT = "ask-at";
    static final String FAILURES = "failures";
    static final String NOT_BEFORE = "not-before";
    static final String TROUBLE = "trouble";
    /** The directory of its authority, a space, and its URL. */
    static final String ORDER = "order";

    static final String ORDER_KEYS = "order-keys";

    private final KubernetesClient client;
    private final String domain;
    private @Nullable Secret secret;

    KeptCertificate(KubernetesClient client, String domain) {
        this.client = client;
        this.domain = domain;
        secret = client.secrets()
                .inNamespace(CertificateSecrets.NAMESPACE)
                .withName(domain)
                .get();
    }

    String domain() {
        return domain;
    }

    /** Empty where there is none. */
    String get(String key) {
        return CertificateSecrets.text(secret, key);
    }

    Instant time(String key) {
        return get(key).isEmpty() ? Instant.EPOCH : Instant.parse(get(key));
    }

    int failures() {
        return get(FAILURES).isEmpty() ? 0 : Integer.parseInt(get(FAILURES));
    }

    Optional<X509Certificate> certificate() {
        return Identity.parse(get(CertificateSecrets.CHAIN), get(CertificateSecrets.KEY))
                .map(Identity::certificate);
    }

    /** An empty text takes its key away. Fails where another has written meanwhile. */
    void write(Map<String, ?> changes) {
        Map<String, String> data = new TreeMap<>(secret == null ? Map.of() : secret.getData());
        changes.forEach((key, value) -> data.put(
                key, Base64.getEncoder().encodeToString(value.toString().getBytes(StandardCharsets.UTF_8))));
        data.values().removeIf(String::isEmpty);
        SecretBuilder next = secret == null
                ? new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(CertificateSecrets.NAMESPACE)
                        .withName(domain)
                        .endMetadata()
                : secret.edit();
        var resource = client.resource(next.withData(data).build());
        secret = secret == null ? resource.create() : resource.update();
    }
}
