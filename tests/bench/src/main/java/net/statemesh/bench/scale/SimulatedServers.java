// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.metering.node.NodeMeter;
import net.statemesh.metering.node.SentBytes;

/**
 * What the control machine reaches at the addresses of simulated nodes and pods: the product's usage meter for each node, and one HTTP server for
 * all pods. The addresses are local to the control machine's network namespace, so no packet for them leaves it.
 */
final class SimulatedServers implements AutoCloseable {
    private final Parts parts = new Parts();
    private final NetworkNamespace control;
    private final Path folder;

    SimulatedServers(Path controlNetwork, Path folder) {
        this.folder = folder;
        control = parts.keep(NetworkNamespace.at(controlNetwork));
        for (Ipv4Range range : List.of(SimulatedNodes.NODE_ADDRESSES, SimulatedNodes.POD_ADDRESSES)) {
            NetworkNamespace.script("nsenter --net=" + controlNetwork + " ip route add local " + range + " dev lo");
        }
        HttpServer pods = control.in(() -> HttpServer.create(new InetSocketAddress(Customers.PORT), 0));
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
        parts.keep(control.in(() -> meter(address, key, running)));
    }

    private NodeMeter meter(String address, SigningKey key, Map<String, SentBytes> running) throws IOException {
        // A connection to a local address also comes from that address.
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
