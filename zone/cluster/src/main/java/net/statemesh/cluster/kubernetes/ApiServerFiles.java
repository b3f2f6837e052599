// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.kubernetes;

import java.security.SecureRandom;
import java.util.Base64;

/** The configuration files of kube-apiserver. */
final class ApiServerFiles {
    /** A namespace without a Pod Security label gets the baseline level. Each identity has its own budget of Events. */
    static final String ADMISSION = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AdmissionConfiguration
            plugins:
              - name: PodSecurity
                configuration:
                  apiVersion: pod-security.admission.config.k8s.io/v1
                  kind: PodSecurityConfiguration
                  defaults: {enforce: baseline, enforce-version: latest}
              - name: EventRateLimit
                configuration:
                  apiVersion: eventratelimit.admission.k8s.io/v1alpha1
                  kind: Configuration
                  limits: [{type: User, qps: 10, burst: 1000, cacheSize: 16384}]
            """;

    /**
     * Records who changed an object, read a Secret or entered a pod. It records no content, Events, Leases, reviews or
     * status writes.
     */
    static final String AUDIT_POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules:
              - level: None
                users: ["statemesh:patroni"]
                namespaces: [statemesh-ledger]
                verbs: [patch]
              - level: None
                resources:
                  - {group: coordination.k8s.io}
                  - {group: authentication.k8s.io}
                  - {group: authorization.k8s.io}
                  - {group: events.k8s.io}
                  - {group: "", resources: [events, "*/status"]}
              - level: Metadata
                resources:
                  - {group: "", resources: [secrets, pods/exec, pods/attach, pods/portforward]}
              - level: Metadata
                verbs: [create, update, patch, delete, deletecollection]
            """;

    private static final int KEY_BYTES = 32;

    private ApiServerFiles() {}

    static String encryption(SecureRandom random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                  - resources: [secrets]
                    providers:
                      - secretbox:
                          keys: [{name: key-1, secret: "%s"}]
                """.formatted(Base64.getEncoder().encodeToString(key));
    }
}
