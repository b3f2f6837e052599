// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.kube.LostNodes;
import net.statemesh.node.kube.NodeApi;
import net.statemesh.node.kube.PerService;

/**
 * Listens at the node's address on the TCP ports of Services of type NodePort and LoadBalancer. What is passed on comes from the node, which
 * every wall lets in; pods never get here, since their own link leads them to a replica, and the ports lead to the addresses of pods alone.
 */
public final class NodePorts implements NodeApi.ServicesListener, NodeApi.NodesListener, AutoCloseable {

    /** Of all ports together. */
    static final int MAX_CONNECTIONS = 512;

    private static final Duration GATHERING = Duration.ofMillis(50);

    private final String address;
    private final List<Ipv4Range> pods;
    private final Semaphore news = new Semaphore(0);
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final Map<Integer, Forwarder> open = new HashMap<>();
    private final Daemon learning;
    private volatile Supplier<List<Service>> services = List::of;
    private volatile Supplier<List<EndpointSlice>> slices = List::of;
    private volatile Set<String> lostNodes = Set.of();
    private final PerService<Map<Integer, List<InetSocketAddress>>> ports = new PerService<>(this::ports);
    private boolean closed;

    /**
     * Listens nowhere until it is told of Services.
     *
     * @param address of this node
     * @param pods all addresses that pods of the zone can have
     */
    public NodePorts(String address, List<Ipv4Range> pods) {
        this.address = address;
        this.pods = List.copyOf(pods);
        learning = Daemon.start("node-ports", Set.of(IOException.class), this::learn);
    }

    @Override
    public void services(Supplier<List<Service>> all, Supplier<List<EndpointSlice>> slices) {
        this.slices = slices;
        this.services = all;
        news.release();
    }

    @Override
    public void nodes(List<Node> all) {
        Set<String> lost = LostNodes.of(all);
        if (!lost.equals(lostNodes)) {
            lostNodes = lost;
            news.release();
        }
    }

    private Duration learn() throws InterruptedException, IOException {
        news.acquire();
        news.drainPermits();
        List<Service> exposed = services.get().stream()
                .filter(service -> service.getSpec().getPorts().stream().anyMatch(NodePorts::isExposed))
                .toList();
        Map<Integer, List<InetSocketAddress>> wanted = new HashMap<>();
        ports.of(exposed, exposed.isEmpty() ? List.of() : slices.get(), lostNodes)
                .forEach(wanted::putAll);
        apply(wanted);
        return GATHERING;
    }

    /** A port that another program has holds up no other, and is tried again. */
    private synchronized void apply(Map<Integer, List<InetSocketAddress>> wanted) throws IOException {
        open.entrySet().stream()
                .filter(port -> !wanted.containsKey(port.getKey()))
                .forEach(port -> port.getValue().close());
        open.keySet().retainAll(wanted.keySet());
        List<Integer> taken = new ArrayList<>();
        for (Map.Entry<Integer, List<InetSocketAddress>> port : wanted.entrySet()) {
            try {
                Forwarder known = open.get(port.getKey());
                if (known != null) {
                    known.leadTo(port.getValue());
                } else if (!closed) {
                    open.put(
                            port.getKey(),
                            new Forwarder(new InetSocketAddress(address, port.getKey()), port.getValue(), connections));
                }
            } catch (IOException e) {
                taken.add(port.getKey());
            }
        }
        if (!taken.isEmpty()) {
            news.release();
            throw new IOException("the node cannot listen at " + address + " on the ports " + taken);
        }
    }

    private Map<Integer, List<InetSocketAddress>> ports(Service service, List<EndpointSlice> own) {
        Map<Integer, List<InetSocketAddress>> found = new HashMap<>();
        service.getSpec().getPorts().stream()
                .filter(NodePorts::isExposed)
                .forEach(port -> found.put(
                        port.getNodePort(),
                        ZoneServices.targets(port, own, lostNodes).stream()
                                .filter(target -> Ipv4Range.parse(target.address())
                                        .filter(one -> pods.stream().anyMatch(range -> range.contains(one)))
                                        .isPresent())
                                .map(target -> new InetSocketAddress(target.address(), target.port()))
                                .toList()));
        return found;
    }

    private static boolean isExposed(ServicePort port) {
        return port.getNodePort() != null
                && port.getNodePort() > 0
                && (port.getProtocol() == null || port.getProtocol().equals("TCP"));
    }

    @Override
    public synchronized void close() {
        closed = true;
        learning.close();
        open.values().forEach(Forwarder::close);
        open.clear();
    }
}
