// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.SecretList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.domain.CertificateSecrets;

/**
 * Retains the certificate and the order schedule of a removed domain, so that adding the domain again neither uses up
 * the CA's limit on duplicate certificates nor escapes a backoff. The data moves to a Secret with another name and
 * other keys, so routers stop using it at once.
 */
record RetiredCertificates(KubernetesClient client, InstantSource clock) {
    /** The period over which Let's Encrypt counts duplicate certificates. */
    static final Duration RETENTION = Duration.ofDays(7);

    private static final int MAX_RETIRED = 1000;
    private static final String PREFIX = "retired-";
    private static final String SINCE = "statemesh.net/retired-at";
    private static final String DOMAIN = "statemesh.net/domain";
    private static final String OPAQUE = "Opaque";

    /** Does nothing if the domain has no Secret. */
    void retire(String domain) {
        Secret active = secrets().withName(domain).get();
        if (active == null || !OPAQUE.equals(active.getType())) {
            return;
        }
        if (!active.getData().isEmpty()) {
            // A copy can be left from a master that stopped between the two writes.
            secrets().withName(nameOf(domain)).delete();
            secrets()
                    .resource(secret(nameOf(domain), active, key -> PREFIX + key)
                            .editMetadata()
                            .addToAnnotations(Map.of(
                                    DOMAIN, domain, SINCE, clock.instant().toString()))
                            .endMetadata()
                            .build())
                    .create();
        }
        secrets().resource(active).delete();
    }

    /** For a domain that has no Secret. Returns whether it has one now. */
    boolean restore(String domain) {
        Secret retired = secrets().withName(nameOf(domain)).get();
        if (retired == null
                || !domain.equals(retired.getMetadata().getAnnotations().get(DOMAIN))) {
            return false;
        }
        secrets()
                .resource(secret(domain, retired, key -> key.replaceFirst("^" + PREFIX, ""))
                        .build())
                .create();
        secrets().resource(retired).delete();
        return true;
    }

    /** Deletes what has been retained long enough, and returns the names that have an active Secret. */
    List<String> sweep() {
        Map<Boolean, List<Secret>> byRetired = secrets().list().getItems().stream()
                .filter(secret -> OPAQUE.equals(secret.getType()))
                .collect(Collectors.partitioningBy(
                        secret -> secret.getMetadata().getAnnotations().containsKey(SINCE)));
        List<Secret> newestFirst = byRetired.getOrDefault(true, List.of()).stream()
                .sorted(Comparator.comparing(RetiredCertificates::retiredAt).reversed())
                .toList();
        Instant oldest = clock.instant().minus(RETENTION);
        for (int index = 0; index < newestFirst.size(); index++) {
            if (index >= MAX_RETIRED || retiredAt(newestFirst.get(index)).isBefore(oldest)) {
                secrets().resource(newestFirst.get(index)).delete();
            }
        }
        return byRetired.getOrDefault(false, List.of()).stream()
                .map(secret -> secret.getMetadata().getName())
                .toList();
    }

    private static Instant retiredAt(Secret secret) {
        return Instant.parse(secret.getMetadata().getAnnotations().get(SINCE));
    }

    /** It contains no dot, so it cannot collide with a domain. */
    private static String nameOf(String domain) {
        return PREFIX + UUID.nameUUIDFromBytes(domain.getBytes(StandardCharsets.UTF_8));
    }

    private static SecretBuilder secret(String name, Secret source, UnaryOperator<String> renamed) {
        return new SecretBuilder()
                .withMetadata(ObjectMetadata.named(CertificateSecrets.NAMESPACE, name))
                .withData(source.getData().entrySet().stream()
                        .collect(Collectors.toMap(entry -> renamed.apply(entry.getKey()), Map.Entry::getValue)));
    }

    private NonNamespaceOperation<Secret, SecretList, Resource<Secret>> secrets() {
        return client.secrets().inNamespace(CertificateSecrets.NAMESPACE);
    }
}
