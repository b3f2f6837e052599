// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import net.statemesh.dns.Authority;
import net.statemesh.dns.ServiceNames;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.container.Resolver;
import net.statemesh.node.kube.NodeApi;
import net.statemesh.node.network.ZoneRanges;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names for the pods of this node: who answers, from what, and where pods ask. */
public final class NodeDns implements AutoCloseable {
    private static final String FILE = "names.json";
    private static final Logger LOG = LoggerFactory.getLogger(NodeDns.class);

    private final KnownNames names;
    private final PodResolvers resolvers;
    private final Parts parts = new Parts();
    private final boolean open;

    /**
     * Answers at once, from what the agent before this one knew.
     *
     * @param zone its name
     * @param address of this node
     * @param podCidr range of this node's pods
     */
    public NodeDns(String nodeName, String zone, String address, String podCidr, Path stateDirectory) {
        this(nodeName, zone, address, ZoneRanges.ofZone(Ipv4Range.of(podCidr)), stateDirectory);
    }

    /** The same in a zone with the given range, from which alone it accepts queries. */
    public NodeDns(String nodeName, String zone, String address, Ipv4Range range, Path stateDirectory) {
        names = parts.keep(new KnownNames(stateDirectory.resolve(FILE)));
        resolvers = new PodResolvers(nodeName, address);
        Predicate<String> isOfZone =
                text -> Ipv4Range.parse(text).filter(range::contains).isPresent();
        open = listen(nodeName, address, new Authority(zone, isOfZone), isOfZone);
    }

    /** A node whose port is taken, or that may not take it, still runs pods: they ask where the node itself does. */
    private boolean listen(String nodeName, String address, Authority authority, Predicate<String> isOfZone) {
        Upstream upstream = new Upstream(() -> Resolver.ofNode().servers().stream()
                .filter(server -> !server.equals(address))
                .map(server -> new InetSocketAddress(server, DnsServer.PORT))
                .toList());
        try {
            parts.keep(DnsServer.open(
                    new InetSocketAddress(InetAddress.getByName(address), DnsServer.PORT),
                    new Questions(authority, names::now, upstream),
                    client -> isOfZone.test(client.getHostAddress()) || client.isLoopbackAddress()));
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "node={} pods find no names of the zone, because {}:{} cannot be listened at: {}; free the port and restart the agent",
                    nodeName,
                    address,
                    DnsServer.PORT,
                    e.getMessage());
            return false;
        }
    }

    /** Whether the server has its port. */
    public boolean isListening() {
        return open;
    }

    /** The listener that takes the replicas of lost nodes out of the responses. */
    public NodeApi.NodesListener lostNodes() {
        return names;
    }

    /** All Services of the zone, as the API said last. */
    public List<ServiceNames> services() {
        return names.all();
    }

    /** Where a pod asks. */
    public Resolver resolver(Pod pod) {
        return open ? resolvers.of(pod) : Resolver.ofNode();
    }

    /**
     * Who wants to hear of all Services.
     *
     * @param haveAddresses whether pods of this node reach Services at their own addresses
     */
    public NodeApi.ServicesListener names(boolean haveAddresses) {
        return haveAddresses ? names : (all, slices) -> names.services(() -> ServicesRead.headless(all.get()), slices);
    }

    /** Who wants to hear of all nodes. */
    public List<NodeApi.NodesListener> listeners() {
        return List.of(names, resolvers);
    }

    @Override
    public void close() {
        parts.close();
    }
}
