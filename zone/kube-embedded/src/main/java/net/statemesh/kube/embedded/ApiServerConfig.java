// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.kube.embedded.rules.PodCheck;
import net.statemesh.kube.embedded.webhook.Exemptions;
import net.statemesh.machine.Ipv4Range;

/**
 * The API server's configuration. Certificates and keys are PEM files.
 *
 * @param dataDirectory holds the objects and the token key
 * @param listen addresses as {@code host:port}; port 0 picks a free port
 * @param clientCa the CAs of accepted client certificates
 * @param kubeletClientCertificate presented to kubelets for logs, exec, attach and port-forward
 * @param kubeletCa the CAs of the kubelets' serving certificates
 * @param nodeLabels the labels that nodes may not change
 * @param serviceAddresses the cluster IP range; if empty, Services default to headless
 * @param podAccess if empty, pods cannot discover the server
 * @param exemptions the requests that bypass admission webhooks
 * @param podCheck warns about pods that nodes would reject
 * @param policies the ValidatingAdmissionPolicies to enforce
 */
public record ApiServerConfig(
        Path dataDirectory,
        List<String> listen,
        Path certificate,
        Path key,
        Path clientCa,
        Path kubeletClientCertificate,
        Path kubeletClientKey,
        Path kubeletCa,
        NodeLabels nodeLabels,
        Optional<Ipv4Range> serviceAddresses,
        Optional<PodAccess> podAccess,
        Exemptions exemptions,
        PodCheck podCheck,
        List<JsonNode> policies) {
    private static final NodeLabels LEGACY_NODE_LABELS = new NodeLabels(
            List.of("statemesh.net/only-project", "statemesh.net/profile"),
            List.of("statemesh.net/operator", "topology.kubernetes.io/region", "topology.kubernetes.io/zone"));

    public ApiServerConfig {
        listen = List.copyOf(listen);
        policies = List.copyOf(policies);
        if (listen.isEmpty()) {
            throw new IllegalArgumentException("listen must name at least one host:port");
        }
    }

    public ApiServerConfig(
            Path dataDirectory,
            List<String> listen,
            Path certificate,
            Path key,
            Path clientCa,
            Path kubeletClientCertificate,
            Path kubeletClientKey,
            Path kubeletCa,
            NodeLabels nodeLabels,
            Optional<Ipv4Range> serviceAddresses,
            Optional<PodAccess> podAccess,
            Exemptions exemptions) {
        this(
                dataDirectory,
                listen,
                certificate,
                key,
                clientCa,
                kubeletClientCertificate,
                kubeletClientKey,
                kubeletCa,
                nodeLabels,
                serviceAddresses,
                podAccess,
                exemptions,
                PodCheck.NONE,
                List.of());
    }

    public ApiServerConfig(
            Path dataDirectory,
            List<String> listen,
            Path certificate,
            Path key,
            Path clientCa,
            Path kubeletClientCertificate,
            Path kubeletClientKey,
            Path kubeletCa,
            NodeLabels nodeLabels,
            Optional<Ipv4Range> serviceAddresses) {
        this(
                dataDirectory,
                listen,
                certificate,
                key,
                clientCa,
                kubeletClientCertificate,
                kubeletClientKey,
                kubeletCa,
                nodeLabels,
                serviceAddresses,
                Optional.empty(),
                Exemptions.NONE);
    }

    public ApiServerConfig(
            Path dataDirectory,
            List<String> listen,
            Path certificate,
            Path key,
            Path clientCa,
            Path kubeletClientCertificate,
            Path kubeletClientKey,
            Path kubeletCa,
            NodeLabels nodeLabels) {
        this(
                dataDirectory,
                listen,
                certificate,
                key,
                clientCa,
                kubeletClientCertificate,
                kubeletClientKey,
                kubeletCa,
                nodeLabels,
                Optional.empty());
    }

    public ApiServerConfig withServiceAddresses(Ipv4Range range) {
        return with(Optional.of(range), podAccess, exemptions, podCheck, policies);
    }

    public ApiServerConfig withPodAccess(PodAccess access) {
        return with(serviceAddresses, Optional.of(access), exemptions, podCheck, policies);
    }

    public ApiServerConfig withExemptions(Exemptions more) {
        return with(serviceAddresses, podAccess, more, podCheck, policies);
    }

    public ApiServerConfig withPodCheck(PodCheck check) {
        return with(serviceAddresses, podAccess, exemptions, check, policies);
    }

    public ApiServerConfig withPolicies(List<JsonNode> enforced) {
        return with(serviceAddresses, podAccess, exemptions, podCheck, enforced);
    }

    private ApiServerConfig with(
            Optional<Ipv4Range> range,
            Optional<PodAccess> access,
            Exemptions exempt,
            PodCheck check,
            List<JsonNode> enforced) {
        return new ApiServerConfig(
                dataDirectory,
                listen,
                certificate,
                key,
                clientCa,
                kubeletClientCertificate,
                kubeletClientKey,
                kubeletCa,
                nodeLabels,
                range,
                access,
                exempt,
                check,
                enforced);
    }

    /**
     * Creates a configuration with a fixed list of protected node labels.
     *
     * @deprecated pass the {@link NodeLabels} explicitly
     */
    @Deprecated(forRemoval = false)
    public ApiServerConfig(
            Path dataDirectory,
            List<String> listen,
            Path certificate,
            Path key,
            Path clientCa,
            Path kubeletClientCertificate,
            Path kubeletClientKey,
            Path kubeletCa) {
        this(
                dataDirectory,
                listen,
                certificate,
                key,
                clientCa,
                kubeletClientCertificate,
                kubeletClientKey,
                kubeletCa,
                LEGACY_NODE_LABELS);
    }
}
