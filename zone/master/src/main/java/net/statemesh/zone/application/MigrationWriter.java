// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.daemon.Retry;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.zone.exact.ExactPatch;
import net.statemesh.zone.install.ServicePermissions;
import net.statemesh.zone.plan.vm.MigrationPods;

/** Prepares the source pod of a live migration for a new target pod. */
record MigrationWriter(KubernetesClient client, Clock clock) {
    private static final Duration VALIDITY = Duration.ofDays(365);
    private static final int MAX_ATTEMPTS = 10;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final Retry WHILE_FORBIDDEN = new Retry(
            MAX_ATTEMPTS,
            _ -> RETRY_INTERVAL,
            e -> e instanceof KubernetesClientException refusal
                    && refusal.getCode() == HttpURLConnection.HTTP_FORBIDDEN);

    /** Also the name of the issuer, because a TLS client offers only a certificate whose issuer the server names. */
    private static final String NAME = "migration";

    /** Does nothing for a pod that is not the target of one of these replicas. */
    void prepare(Pod target, List<Pod> replicas) {
        replicas.stream()
                .filter(source -> MigrationPods.isTargetOf(target, source))
                .forEach(source -> {
                    ServicePermissions.grant(client, source.getMetadata().getNamespace());
                    create(secret(source));
                    // The change also makes a kubelet refresh the pod's volumes now.
                    ExactPatch.annotate(
                            client,
                            source,
                            Map.of(MigrationPods.ATTEMPTS, Integer.toString(MigrationPods.attempts(source) + 1)));
                });
    }

    /**
     * An earlier attempt may have created it. The API server denies the request until its cache has the new role
     * binding.
     */
    private void create(Secret secret) {
        try {
            WHILE_FORBIDDEN.run(() -> client.resource(secret).create());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /**
     * Both runners trust only this certificate. It is deleted with the source pod, so no node keeps a key for later
     * migrations.
     */
    private Secret secret(Pod source) {
        Identity identity = CertificateAuthority.create(NAME, List.of(), VALIDITY, clock, new SecureRandom())
                .issue(new Subject(NAME), AlternativeNames.NONE, Usage.CLIENT_AND_SERVER, VALIDITY);
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace(source.getMetadata().getNamespace())
                .withName(MigrationPods.secretName(source))
                .addNewOwnerReference()
                .withApiVersion("v1")
                .withKind("Pod")
                .withName(source.getMetadata().getName())
                .withUid(source.getMetadata().getUid())
                .endOwnerReference()
                .endMetadata()
                .withType("kubernetes.io/tls")
                .addToStringData(RunnerPod.CERTIFICATE, PemFiles.text(List.of(identity.certificate())))
                .addToStringData(RunnerPod.KEY, PemFiles.text(identity.key()))
                .build();
    }
}
