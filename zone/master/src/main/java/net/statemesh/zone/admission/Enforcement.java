// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Duration;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;

/**
 * Verifies that the API server enforces the policies. It loads them asynchronously, and ignores them if its admission
 * plugin is disabled. It sees them in the order in which they were written, so a dry run that the last one denies shows
 * that it has all of them.
 */
public final class Enforcement {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final String PROBE = """
            apiVersion: %s
            kind: Application
            metadata: {name: admission-probe, namespace: %s}
            spec:
              containers: [{name: main, image: none}]
              entrypoints: [{port: 80, unknown: true}]
            """.formatted(ApiGroup.API_VERSION, SystemNames.NAMESPACE);

    private Enforcement() {}

    /**
     * Waits until the probe is denied, and throws a KubernetesClientException with the last response if it never is.
     */
    public static void await(KubernetesClient administrator) {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        for (String response = probe(administrator);
                !response.contains(StrictEntrypoints.POLICY);
                response = probe(administrator)) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new KubernetesClientException(
                        "the API server does not enforce the zone's admission policies after " + TIMEOUT.toSeconds()
                                + " s, so no permissions were granted; enable its admission plugin ValidatingAdmissionPolicy. Result of the last test request: "
                                + response,
                        HttpURLConnection.HTTP_PRECON_FAILED,
                        null);
            }
            try {
                Thread.sleep(INTERVAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new KubernetesClientException("interrupted while waiting for the admission policies", e);
            }
        }
    }

    private static String probe(KubernetesClient administrator) {
        try {
            administrator
                    .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(Application.class))
                    .inNamespace(SystemNames.NAMESPACE)
                    .resource(administrator
                            .getKubernetesSerialization()
                            .unmarshal(PROBE, GenericKubernetesResource.class))
                    .dryRun()
                    .create();
            return "accepted";
        } catch (KubernetesClientException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
