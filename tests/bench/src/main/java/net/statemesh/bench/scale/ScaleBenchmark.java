// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.bench.failover.Product;
import net.statemesh.load.SteadyRequests;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;

/**
 * Grows a zone of {@code up --engine kubernetes} to each number of nodes in {@code statemesh.bench.scale.nodes}, with ten applications per node. At
 * each size it measures what every process needs at rest, for one more application, and after a restart. It needs root.
 */
public final class ScaleBenchmark implements Benchmark {
    private static final String SIZES = System.getProperty("statemesh.bench.scale.nodes", "100,1000");

    @Override
    public String name() {
        return "scale";
    }

    @Override
    public void run(Figures out) throws Exception {
        try (Parts parts = new Parts()) {
            Product product = parts.keep(new Product());
            parts.keep(() -> purge(product));
            start(product);
            KubernetesClient client = parts.keep(administrator(product));
            prepare(product, client);
            Services services = new Services(product.folder());
            SimulatedServers servers = parts.keep(new SimulatedServers(
                    services.controlNetwork(), product.home().resolve("usage")));
            SimulatedNodes nodes = parts.keep(new SimulatedNodes(client, servers));
            Customers customers = parts.keep(new Customers(client));
            HttpClient visitor = parts.keep(HttpClient.newBuilder()
                    .sslContext(SteadyRequests.trusting(product.folder().resolve("ca.crt")))
                    .build());
            for (String size : SIZES.split(",", -1)) {
                new Step(Integer.parseInt(size), out, product, services, client, nodes, customers, visitor).run();
            }
        }
    }

    private static void start(Product product) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "up",
                "--detach",
                "--engine=kubernetes",
                "--nodes=1",
                "--billing-period=" + Step.PERIOD.toSeconds() + "s",
                "--https-port=" + FreePorts.one(),
                "--http-port=" + FreePorts.one()));
        Stream.ofNullable(System.getProperty("statemesh.binaries"))
                .forEach(folder -> arguments.add("--binaries=" + folder));
        product.text(arguments.toArray(String[]::new));
    }

    private static void purge(Product product) throws IOException {
        if (Files.exists(product.folder())) {
            product.text("down", "--purge", "--yes");
        }
    }

    private static KubernetesClient administrator(Product product) throws IOException {
        Config access = Config.fromKubeconfig(Files.readString(product.folder().resolve("kubeconfig")));
        access.setClientKeyAlgo("EC");
        return new KubernetesClientBuilder().withConfig(access).build();
    }

    /** Simulated nodes have no towers, so elections end. The real node keeps the example, and gets no other application. */
    private static void prepare(Product product, KubernetesClient client) throws IOException {
        client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .edit(settings -> settings.edit().removeFromData("chain").build());
        product.text("node", "cordon", SimulatedNodes.REAL_NODE);
    }
}
