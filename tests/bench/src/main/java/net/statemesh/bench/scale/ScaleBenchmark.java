// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.price.PriceList;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.bench.failover.Product;
import net.statemesh.load.SteadyRequests;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;

/**
 * Grows a zone of {@code up --engine kubernetes} to each number of nodes in {@code statemesh.bench.scale.nodes}, with ten applications per node. At
 * each size it measures what every process needs at rest and for one more application. It needs root.
 */
public final class ScaleBenchmark implements Benchmark {
    private static final String SIZES = System.getProperty("statemesh.bench.scale.nodes", "100,1000");
    private static final int APPLICATIONS_PER_NODE = 10;
    private static final int DEPLOYS = 30;
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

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
                Step step = new Step(size + "-nodes-", out, services);
                nodes.growTo(Integer.parseInt(size));
                String project = step.fill(customers, Integer.parseInt(size) * APPLICATIONS_PER_NODE);
                step.awaitBill(product, project);
                step.deploy(customers, project, visitor, step.rest());
            }
        }
    }

    private static void start(Product product) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "up",
                "--detach",
                "--engine=kubernetes",
                "--nodes=1",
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
        client.configMaps()
                .inNamespace(PriceList.NAMESPACE)
                .withName(PriceList.NAME)
                .edit(prices -> prices.edit()
                        .addToData("periodSeconds", Long.toString(PERIOD.toSeconds()))
                        .build());
        product.text("nodes", "cordon", SimulatedNodes.REAL_NODE);
    }

    private static void await(String what, Duration pause, Callable<Boolean> reached) throws Exception {
        Instant deadline = Instant.now().plus(TIMEOUT);
        while (!reached.call()) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("not seen within " + TIMEOUT + ": " + what);
            }
            Thread.sleep(pause);
        }
    }

    /** The measurements at one size. */
    private record Step(String prefix, Figures out, Services services) {
        /** Returns the last project. */
        String fill(Customers customers, int applications) throws IOException {
            int added = applications - customers.count();
            Services.Sample before = services.sample();
            String project = customers.growTo(applications);
            Services.Sample used = services.sample().since(before);
            out.figure(prefix + "fill", added * 1000.0 / used.wallMillis(), "applications/s");
            used.cpuMillis().forEach((name, cpu) -> out.figure(prefix + "fill-" + name, cpu / added, "ms/application"));
            return project;
        }

        void awaitBill(Product product, String project) throws Exception {
            Instant start = Instant.now();
            await("a charge for each application of " + project, PERIOD.dividedBy(4), () -> {
                JsonNode bill = product.statemesh("bill", "--project", project, "-o", "json");
                return bill.findValuesAsText("workload").stream().distinct().count()
                        == Customers.APPLICATIONS_PER_PROJECT;
            });
            out.figure(
                    prefix + "first-charge",
                    (double) Duration.between(start, Instant.now()).toSeconds(),
                    "s");
        }

        /** Lasts one billing period. Returns the share of a CPU that each process used. */
        Map<String, Double> rest() throws IOException, InterruptedException {
            Services.Sample before = services.sample();
            Thread.sleep(PERIOD);
            Map<String, Double> shares = services.sample().since(before).shares();
            shares.forEach((name, share) -> out.figure(prefix + "rest-" + name, 100 * share, "%CPU"));
            services.residentMebibytes().forEach((name, size) -> out.figure(prefix + "memory-" + name, size, "MiB"));
            return shares;
        }

        void deploy(Customers customers, String project, HttpClient visitor, Map<String, Double> atRest)
                throws Exception {
            double[] millis = new double[DEPLOYS];
            Services.Sample before = services.sample();
            for (int i = 0; i < DEPLOYS; i++) {
                long start = System.nanoTime();
                HttpRequest request = HttpRequest.newBuilder(URI.create(customers.deploy(project, "late-" + i)))
                        .build();
                await("a response from " + request.uri(), Duration.ofMillis(20), () -> responds(visitor, request));
                millis[i] = (System.nanoTime() - start) / 1e6;
            }
            Services.Sample used = services.sample().since(before);
            out.figure(prefix + "deploy-to-response", Figures.median(millis), "ms");
            used.cpuMillis()
                    .forEach((name, cpu) -> out.figure(
                            prefix + "deploy-" + name,
                            (cpu - atRest.getOrDefault(name, 0.0) * used.wallMillis()) / DEPLOYS,
                            "ms/application"));
        }

        private static boolean responds(HttpClient visitor, HttpRequest request) throws InterruptedException {
            try {
                return visitor.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode()
                        == HttpURLConnection.HTTP_OK;
            } catch (IOException _) {
                return false;
            }
        }
    }
}
