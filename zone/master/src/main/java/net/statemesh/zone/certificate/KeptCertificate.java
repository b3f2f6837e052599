// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SecretData;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.identity.Identity;
import net.statemesh.zone.plan.certificate.OrderSchedule;
import org.jspecify.annotations.Nullable;

/**
 * A domain's Secret: its certificate, and the state that the next master needs to resume an order. Each change is
 * written immediately.
 */
final class KeptCertificate {
    /** The directory URL of the issuing CA. */
    static final String ISSUER = "issuer";

    static final String RENEW_AT = "renew-at";
    static final String ASK_AT = "ask-at";
    static final String FAILURES = "failures";
    static final String NOT_BEFORE = "not-before";
    static final String BUDGET_FULL_AT = "budget-full-at";
    /** One line for each rate-limited CA: its directory, a space, and a time. */
    static final String RETRY_AFTER = "retry-after";
    /** A digest of the ACME settings that the schedule applies to. */
    static final String CONFIGURATION = "configuration";
    /** The owner's last request that was taken into account. */
    static final String REQUEST = "request";

    static final String TROUBLE = "trouble";
    /** The order in progress: the CA's directory, a space, and the order's URL. */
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

    /** Returns an empty string for a missing key. */
    String get(String key) {
        return CertificateSecrets.text(secret, key);
    }

    Instant time(String key) {
        return get(key).isEmpty() ? Instant.EPOCH : Instant.parse(get(key));
    }

    boolean exists() {
        return secret != null;
    }

    OrderSchedule schedule() {
        return new OrderSchedule(
                get(FAILURES).isEmpty() ? 0 : Integer.parseInt(get(FAILURES)),
                time(NOT_BEFORE),
                time(BUDGET_FULL_AT),
                get(RETRY_AFTER)
                        .lines()
                        .map(line -> line.split(" ", 2))
                        .collect(Collectors.toMap(parts -> parts[0], parts -> Instant.parse(parts[1]))));
    }

    /** The changes that store a schedule, in a map that the caller may add to. */
    static Map<String, Object> changesFor(OrderSchedule schedule) {
        return new HashMap<>(Map.of(
                FAILURES, schedule.failures() == 0 ? "" : schedule.failures(),
                NOT_BEFORE, schedule.notBefore(),
                BUDGET_FULL_AT, schedule.budgetFullAt(),
                RETRY_AFTER,
                        schedule.retryAfter().entrySet().stream()
                                .map(limit -> limit.getKey() + " " + limit.getValue())
                                .sorted()
                                .collect(Collectors.joining("\n"))));
    }

    Optional<X509Certificate> certificate() {
        return Identity.parse(get(CertificateSecrets.CHAIN), get(CertificateSecrets.KEY))
                .map(Identity::certificate);
    }

    /** An empty value removes its key. Fails with a conflict if the Secret has changed since it was read. */
    void write(Map<String, ?> changes) {
        Map<String, String> data = new TreeMap<>(secret == null ? Map.of() : secret.getData());
        data.putAll(SecretData.encode(changes));
        data.values().removeIf(String::isEmpty);
        SecretBuilder next = secret == null
                ? new SecretBuilder().withMetadata(ObjectMetadata.named(CertificateSecrets.NAMESPACE, domain))
                : secret.edit();
        var resource = client.resource(next.withData(data).build());
        secret = secret == null ? resource.create() : resource.update();
    }
}
