// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.Parts;
import net.statemesh.metering.node.NodeMeter;
import net.statemesh.metering.node.SentBytes;

/**
 * What the control machine reaches at the addresses of simulated nodes and pods: the product's usage meter for each node, and one HTTP server for
 * all pods. They run in a network namespace of their own, which a veth pair connects to the control machine in place of the mesh.
 */
final class SimulatedServers implements AutoCloseable {
    /** The control machine sends packets for the zone's range only through interfaces with the mesh's prefix. */
    private static final String INTERFACE = "smeshsim";

    /** The last of {@link SimulatedNodes#NODE_ADDRESSES}, which no node has. */
    private static final String GATEWAY = "10.32.15.254";

    private final Parts parts = new Parts();
    private final NetworkNamespace network;
    private final Path folder;

    SimulatedServers(Path controlNetwork, Path folder) {
        this.folder = folder;
        network = parts.keep(new NetworkNamespace("statemesh-scale"));
        NetworkNamespace.script("""
                control="nsenter --net=%1$s ip" simulated="ip -n %2$s"
                $simulated link set lo up
                $control link add %3$s up type veth peer name eth0 netns %2$s
                $simulated address add %4$s dev eth0
                $simulated link set eth0 up
                $simulated route add %5$s dev eth0
                for range in %6$s %7$s; do
                    $simulated route add local $range dev lo
                    $control route add $range via %4$s dev %3$s onlink src %5$s
                done
                """.formatted(
                        controlNetwork,
                        network.name(),
                        INTERFACE,
                        GATEWAY,
                        ZoneAddresses.DEFAULT.controlAddress(0),
                        SimulatedNodes.NODE_ADDRESSES,
                        SimulatedNodes.POD_ADDRESSES));
        HttpServer pods = network.in(() -> HttpServer.create(new InetSocketAddress(Customers.PORT), 0));
        pods.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, -1);
            }
        });
        pods.start();
        parts.keep(() -> pods.stop(0));
    }

    /** @param running the node's pods by UID, which the caller keeps up to date */
    synchronized void addMeter(String address, SigningKey key, Map<String, SentBytes> running) {
        parts.keep(network.in(() -> meter(address, key, running)));
    }

    private NodeMeter meter(String address, SigningKey key, Map<String, SentBytes> running) throws IOException {

        return new NodeMeter(
                new InetSocketAddress(address, NodeMeter.PORT),
                ZoneAddresses.DEFAULT.machines(),
                Files.createDirectories(folder.resolve(address)),
                () -> key,
                () -> Map.copyOf(running),
                InstantSource.system());
    }

    @Override
    public void close() {
        parts.close();
    }
}
