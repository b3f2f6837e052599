// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import net.statemesh.api.LocalNames;
import net.statemesh.dns.Authority;
import net.statemesh.dns.ServiceNames;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.container.Resolver;
import net.statemesh.node.kube.NodeApi;
import net.statemesh.node.network.ZoneRanges;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles this node's cluster DNS: the server, its names, and the resolver configuration of pods. The caller
 * registers the listeners. A failed bind does not throw; see {@link #isListening}.
 */
public final class NodeDns implements AutoCloseable {
    private static final String FILE = "names.json";
    private static final Logger LOG = LoggerFactory.getLogger(NodeDns.class);

    private final KnownNames names;
    private final PodResolvers resolvers;
    private final Parts parts = new Parts();
    private final Supplier<Optional<List<String>>> forwarders;
    private final boolean open;

    /**
     * Starts serving immediately, from the names that the previous agent saved.
     *
     * @param zone the zone's name
     * @param address this node's address
     * @param podCidr this node's pod range
     */
    public NodeDns(String nodeName, String zone, String address, String podCidr, Path stateDirectory) {
        this(nodeName, zone, address, ZoneRanges.ofZone(Ipv4Range.of(podCidr)), stateDirectory);
    }

    /** Starts serving in a zone with the given range. It accepts queries only from that range and from loopback. */
    public NodeDns(String nodeName, String zone, String address, Ipv4Range range, Path stateDirectory) {
        this(nodeName, zone, address, range, stateDirectory, Optional::empty);
    }

    /** While {@code forwarders} returns a list, even an empty one, no query goes to the machine's DNS servers. */
    public NodeDns(
            String nodeName,
            String zone,
            String address,
            Ipv4Range range,
            Path stateDirectory,
            Supplier<Optional<List<String>>> forwarders) {
        this.forwarders = forwarders;
        names = parts.keep(new KnownNames(stateDirectory.resolve(FILE)));
        resolvers = new PodResolvers(nodeName, address);
        Predicate<String> isOfZone =
                text -> Ipv4Range.parse(text).filter(range::contains).isPresent();
        open = listen(nodeName, address, new Authority(zone, isOfZone, LocalNames.ROUTER_ADDRESS), isOfZone);
    }

    /** Returns false if the port cannot be bound. {@link #resolver} then returns the node's configuration. */
    private boolean listen(String nodeName, String address, Authority authority, Predicate<String> isOfZone) {
        Upstream upstream = new Upstream(
                () -> forwarders.get().orElseGet(() -> Resolver.ofNode().servers()).stream()
                        .filter(server -> !server.equals(address))
                        .map(server -> new InetSocketAddress(server, DnsServer.PORT))
                        .toList());
        try {
            parts.keep(DnsServer.open(
                    new InetSocketAddress(InetAddress.getByName(address), DnsServer.PORT),
                    new QueryResolver(authority, names::now, upstream),
                    client -> isOfZone.test(client.getHostAddress()) || client.isLoopbackAddress()));
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "node={} pods cannot resolve zone names, because the DNS server cannot bind {}:{}: {}; free the port and restart the agent",
                    nodeName,
                    address,
                    DnsServer.PORT,
                    e.getMessage());
            return false;
        }
    }

    public boolean isListening() {
        return open;
    }

    /** The listener that takes the replicas of lost nodes out of the responses. */
    public NodeApi.NodesListener lostNodes() {
        return names;
    }

    /** Returns the last known Services of the zone. */
    public List<ServiceNames> services() {
        return names.all();
    }

    public Resolver resolver(Pod pod) {
        return open ? resolvers.of(pod) : Resolver.ofNode();
    }

    /**
     * Returns the listener that updates the names.
     *
     * @param haveAddresses whether this node's pods can reach cluster IPs. If not, all Services are treated as
     *     headless.
     */
    public NodeApi.ServicesListener names(boolean haveAddresses) {
        return haveAddresses ? names : (all, slices) -> names.services(() -> ServicesRead.headless(all.get()), slices);
    }

    /** Returns the listeners that must receive all nodes. */
    public List<NodeApi.NodesListener> listeners() {
        return List.of(names, resolvers);
    }

    @Override
    public void close() {
        parts.close();
    }
}
