// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.kube.embedded.rules.PodCheck;
import net.statemesh.kube.embedded.webhook.Exemptions;
import net.statemesh.machine.Ipv4Range;

/**
 * What an API server needs. All files are PEM.
 *
 * @param dataDirectory where objects and the token key are kept
 * @param listen addresses as {@code host:port}; port 0 takes a free one
 * @param clientCa authorities whose client certificates are accepted
 * @param kubeletClientCertificate shown to nodes for logs, exec, attach and port-forward
 * @param kubeletCa authorities of the nodes' serving certificates
 * @param nodeLabels those that nodes may not change
 * @param serviceAddresses what Services get addresses from; without it all of them are headless
 * @param podAccess without it pods do not find the server
 * @param exemptions what admission webhooks are not asked about
 * @param podCheck finds what nodes would refuse in a pod, for warnings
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
        PodCheck podCheck) {
    private static final NodeLabels OF_EARLIER_VERSIONS = new NodeLabels(
            List.of("statemesh.net/only-project", "statemesh.net/profile"),
            List.of("statemesh.net/operator", "topology.kubernetes.io/region", "topology.kubernetes.io/zone"));

    public ApiServerConfig {
        listen = List.copyOf(listen);
        if (listen.isEmpty()) {
            throw new IllegalArgumentException("listen must name at least one host:port");
        }
    }

    /** A server that does not warn about pods that nodes refuse. */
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
                PodCheck.NONE);
    }

    /** Of a server that pods do not find. */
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

    /** Of a server whose Services are headless. */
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

    /** The same with addresses for Services. */
    public ApiServerConfig withServiceAddresses(Ipv4Range range) {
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
                Optional.of(range),
                podAccess,
                exemptions,
                podCheck);
    }

    /** The same for a server that pods find. */
    public ApiServerConfig withPodAccess(PodAccess access) {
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
                serviceAddresses,
                Optional.of(access),
                exemptions,
                podCheck);
    }

    /** The same with more that no webhook can hold up. */
    public ApiServerConfig withExemptions(Exemptions more) {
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
                serviceAddresses,
                podAccess,
                more,
                podCheck);
    }

    /** The same with warnings about pods that nodes refuse. */
    public ApiServerConfig withPodCheck(PodCheck check) {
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
                serviceAddresses,
                podAccess,
                exemptions,
                check);
    }

    /**
     * For programs written against earlier versions.
     *
     * @deprecated it guards the labels that StateMesh had then; say which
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
                OF_EARLIER_VERSIONS);
    }
}
