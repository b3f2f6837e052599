// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.machine.Json;

/**
 * A zone on Kubernetes whose machines are connected by {@code tests/acceptance/wan-link}, as in {@code WanZoneTest}. A
 * packet between two machines takes 40 ms and is lost with a probability of 1%. Two nodes are behind separate NATs.
 */
final class WanZone implements LossyZone {
    private static final List<String> MACHINES = List.of("control-1", "node-1", "node-2", "node-3");
    private static final List<String> ROUTERS = List.of("public", "public", "nat", "symmetric-nat");

    private final Product product = new Product();
    private final Map<String, Process> links = new HashMap<>();
    private final PackagedZone zone;

    WanZone() throws IOException {
        try {
            PackagedZone.createMachines(product);
            for (String machine : MACHINES) {
                connect(machine);
            }
            zone = new PackagedZone(product, PackagedZone.onKubernetes());
        } catch (IOException e) {
            disconnectAll();
            PackagedZone.remove(product);
            throw e;
        }
    }

    private void connect(String machine) throws IOException {
        int number = MACHINES.indexOf(machine);
        String network = Json.standard()
                .readTree(product.folder().resolve("zone.json").toFile())
                .path("network")
                .asText();
        String script = Product.ROOT.resolve("tests/acceptance/wan-link").toString();
        Process link = new ProcessBuilder(
                        "unshare", "--net", script, network, Integer.toString(number), ROUTERS.get(number))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        links.put(machine, link);
        if (!"connected".equals(link.inputReader().readLine())) {
            throw new IOException(script + " could not connect " + machine + ".");
        }
    }

    /** The script exits when its standard input ends. */
    private void disconnect(String machine) throws IOException {
        Process link = links.remove(machine);
        if (link != null) {
            link.getOutputStream().close();
            Product.awaitEnd(link);
        }
    }

    private void disconnectAll() throws IOException {
        for (String machine : MACHINES) {
            disconnect(machine);
        }
    }

    @Override
    public URI deploy(String name, int replicas) throws IOException {
        return zone.deploy(name, replicas);
    }

    @Override
    public List<String> nodes() {
        return zone.nodes();
    }

    @Override
    public Path authority() {
        return zone.authority();
    }

    @Override
    public Path kubeconfig() {
        return zone.kubeconfig();
    }

    /** A power loss removes the node's interface, and a link without it would keep a CPU busy. */
    @Override
    public Instant kill(String node) throws IOException {
        Instant since = zone.kill(node);
        disconnect(node);
        return since;
    }

    @Override
    public void start(String node) throws IOException {
        connect(node);
        zone.start(node);
    }

    @Override
    public void close() throws IOException {
        try {
            zone.close();
        } finally {
            disconnectAll();
        }
    }
}
