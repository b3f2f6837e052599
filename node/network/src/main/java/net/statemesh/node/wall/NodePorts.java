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
 * Serves the TCP node ports of NodePort and LoadBalancer Services at this node's address. Proxied connections come from
 * the node, which network policies always admit, so only pod addresses are accepted as targets. Pods bypass this proxy
 * if their node's datapath is loaded, because it translates node ports on their veth.
 */
public final class NodePorts implements NodeApi.ServicesListener, NodeApi.NodesListener, AutoCloseable {

    /** The limit across all ports. */
    static final int MAX_CONNECTIONS = 512;

    private static final Duration BATCH_PAUSE = Duration.ofMillis(50);

    private final String address;
    private final List<Ipv4Range> pods;
    private final Semaphore changeSignal = new Semaphore(0);
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final Map<Integer, Forwarder> open = new HashMap<>();
    private final Daemon learning;
    private volatile Supplier<List<Service>> services = List::of;
    private volatile Supplier<List<EndpointSlice>> slices = List::of;
    private volatile Set<String> lostNodes = Set.of();
    private final PerService<Map<Integer, List<InetSocketAddress>>> ports = new PerService<>(this::ports);
    private boolean closed;

    /**
     * Creates the proxy, which opens ports as Services are reported.
     *
     * @param address this node's address
     * @param pods the zone's pod ranges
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
        changeSignal.release();
    }

    @Override
    public void nodes(List<Node> all) {
        Set<String> lost = LostNodes.of(all);
        if (!lost.equals(lostNodes)) {
            lostNodes = lost;
            changeSignal.release();
        }
    }

    private Duration learn() throws InterruptedException, IOException {
        changeSignal.acquire();
        changeSignal.drainPermits();
        List<Service> exposed = services.get().stream()
                .filter(service -> service.getSpec().getPorts().stream().anyMatch(NodePorts::isExposed))
                .toList();
        Map<Integer, List<InetSocketAddress>> wanted = new HashMap<>();
        ports.of(exposed, exposed.isEmpty() ? List.of() : slices.get(), lostNodes)
                .forEach(wanted::putAll);
        apply(wanted);
        return BATCH_PAUSE;
    }

    /** A port that is in use is retried later and does not block the others. */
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
            changeSignal.release();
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
