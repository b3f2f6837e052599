// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.SystemNames;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.identity.CertificateRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues each storage service a certificate for its node. The caller derives the node from the requester that the API
 * server authenticated, for example with {@link #nodeOf}.
 */
record Signer(KubernetesClient client, StorageAuthority authority) {
    private static final Logger LOG = LoggerFactory.getLogger(Signer.class);
    private static final String ACCOUNT = "system:serviceaccount:" + SystemNames.NAMESPACE + ":" + VolumeNames.SERVICES;
    private static final String POD_UID = "authentication.kubernetes.io/pod-uid";

    /** Returns empty unless one of these pods sent the request. */
    static Optional<String> nodeOf(CertificateSigningRequestSpec request, List<Pod> services) {
        return services.stream()
                .filter(pod -> ACCOUNT.equals(request.getUsername())
                        && List.of(pod.getMetadata().getUid())
                                .equals(request.getExtra().get(POD_UID)))
                .findFirst()
                .map(pod -> pod.getSpec().getNodeName());
    }

    static SharedIndexInformer<CertificateSigningRequest> watchRequests(KubernetesClient client) {
        return client.certificates()
                .v1()
                .certificateSigningRequests()
                .withField("spec.signerName", VolumeNames.SIGNER)
                .inform();
    }

    /**
     * Approves and signs a request, unless it was denied or the node is empty. Kubernetes deletes old requests itself.
     */
    void answer(CertificateSigningRequest request, Optional<String> node) {
        if (node.isEmpty() || request.getStatus().getCertificate() != null) {
            return;
        }
        try {
            String certificate = authority.sign(
                    CertificateRequest.parse(new String(
                            Base64.getDecoder().decode(request.getSpec().getRequest()), StandardCharsets.US_ASCII)),
                    node.get());
            CertificateSigningRequest approved =
                    request.getStatus().getConditions().isEmpty()
                            ? client.certificates()
                                    .v1()
                                    .certificateSigningRequests()
                                    .resource(request.edit().build())
                                    .approve()
                            : request;
            if (approved.getStatus().getConditions().stream()
                    .allMatch(condition -> condition.getType().equals("Approved"))) {
                client.resource(approved.edit()
                                .editStatus()
                                .withCertificate(Base64.getEncoder()
                                        .encodeToString(certificate.getBytes(StandardCharsets.US_ASCII)))
                                .endStatus()
                                .build())
                        .updateStatus();
                LOG.info("event=certificate-signed node={}", node.get());
            }
        } catch (RuntimeException e) { // one bad request must not block the others
            LOG.warn("event=certificate-not-signed node={} cause=\"{}\"", node.get(), e.getMessage());
        }
    }
}
