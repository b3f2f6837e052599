// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.client.Config;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.dns.DnsServer;
import net.statemesh.node.dns.NodeDns;
import net.statemesh.node.kube.LostNodes;
import net.statemesh.node.state.PrivateFiles;

/** The DNS server of a control machine. Pods fall back to it, so that their queries never go to another operator. */
public final class ClusterDns implements AutoCloseable {
    private static final String NAME = "cluster-dns";

    private final Parts parts = new Parts();

    /** Serves at the mesh address {@code address}, from its cache on disk until the API server responds. */
    public ClusterDns(
            String zone, ZoneAddresses addresses, Ipv4Range address, Path stateDirectory, Supplier<Config> access) {
        NodeDns dns = parts.keep(listen(NAME, zone, addresses, address, stateDirectory, Optional::empty));
        parts.keep(new ApiConnection(NAME, access, (api, _) -> {
            api.followNodes(LostNodes.only(dns.lostNodes()));
            api.followServices(dns.names(true));
        }));
    }

    /** Kubelets name this server in every pod, so a port that is taken is an error. */
    static NodeDns listen(
            String name,
            String zone,
            ZoneAddresses addresses,
            Ipv4Range address,
            Path stateDirectory,
            Supplier<Optional<List<String>>> forwarders) {
        Preconditions.awaitMeshAddress(address);
        NodeDns dns = new NodeDns(
                name, zone, address.toString(), addresses.range(), PrivateFiles.directory(stateDirectory), forwarders);
        if (!dns.isListening()) {
            dns.close();
            throw new StateMeshException(
                    NodeErrors.NETWORK,
                    "cluster DNS cannot listen on " + address + ":" + DnsServer.PORT + ".",
                    "find the other DNS server with 'ss -lntup', and bind it to specific addresses");
        }
        return dns;
    }

    @Override
    public void close() {
        parts.close();
    }
}
