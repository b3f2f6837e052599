// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.api.node.NodeLife;
import net.statemesh.bench.Figures;
import net.statemesh.bench.failover.Product;

/** Grows the zone to one size, and measures it. */
record Step(
        int size,
        Figures out,
        Product product,
        Services services,
        KubernetesClient client,
        SimulatedNodes nodes,
        Customers customers,
        HttpClient visitor) {
    /** The billing period. */
    static final Duration PERIOD = Duration.ofMinutes(1);

    private static final int APPLICATIONS_PER_NODE = 10;

    /** The last applications of each size are deployed through the API, and the others are copies. */
    private static final int DEPLOYED_TOGETHER = 100;

    private static final int DEPLOYED_ALONE = 50;
    private static final int VISITED_ONE_IN = 100;
    private static final Duration QUIET_TIME = Duration.ofSeconds(5);
    private static final int MAX_QUIET_WRITES = 10;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    void run() throws Exception {
        int applications = size * APPLICATIONS_PER_NODE;
        nodes.growTo(size);
        customers.growTo(Math.max(customers.count(), Customers.APPLICATIONS_PER_PROJECT));
        awaitQuiet();
        String copied = copy(Math.max(customers.count(), applications - DEPLOYED_TOGETHER));
        restart(copied);
        String deployed = fill(applications);
        awaitBill(copied);
        awaitBill(deployed);
        deploy(deployed, rest());
        List<String> urls = customers.readyUrls();
        for (int i = 0; i < urls.size(); i += VISITED_ONE_IN) {
            awaitResponse(urls.get(i));
        }
        figure(
                "ready-nodes",
                (double) client.nodes().list().getItems().stream()
                        .filter(node -> NodeLife.of(node) == NodeLife.READY)
                        .count(),
                "nodes");
        figure("ready", urls.size(), "applications");
        services.mebibytes(Services.PEAK).forEach((name, peak) -> figure("peak-memory-" + name, peak, "MiB"));
    }

    /** Ends by killing the services. Returns the last project. */
    private String copy(int applications) throws IOException {
        ProjectCopies copies = new ProjectCopies(client, services, nodes);
        services.suspendControllers();
        nodes.renewLeases(false);
        try {
            return customers.growTo(applications, copies);
        } finally {
            nodes.renewLeases(true);
            services.kill();
        }
    }

    /** All services read the whole zone at the same time. */
    private void restart(String project) throws Exception {
        long start = System.nanoTime();
        ApiRequests before = ApiRequests.read(client);
        awaitResponse(customers.deploy(project, "after-restart-" + size));
        figure("restart-to-response", (System.nanoTime() - start) / 1e9, "s");
        await("the restart of all services", Duration.ofSeconds(1), services::findAll);
        awaitQuiet();
        figure("restart-api-writes", ApiRequests.read(client).since(before).writes(), "requests");
    }

    /** Returns the last project. */
    private String fill(int applications) throws IOException {
        int added = Math.max(1, applications - customers.count());
        ApiRequests requestsBefore = ApiRequests.read(client);
        Services.Sample before = services.sample();
        String project = customers.growTo(applications);
        Services.Sample used = services.sample().since(before);
        ApiRequests requests = ApiRequests.read(client).since(requestsBefore);
        figure("fill", added * 1000.0 / used.wallMillis(), "applications/s");
        used.cpuMillis().forEach((name, cpu) -> figure("fill-" + name, cpu / added, "ms/application"));
        figure("fill-api-writes", requests.writes() / added, "requests/application");
        figure("fill-api-conflicts", requests.conflicts() / added, "requests/application");
        return project;
    }

    private void awaitBill(String project) throws Exception {
        await("a charge for each application of " + project, PERIOD.dividedBy(4), () -> {
            JsonNode bill = product.statemesh("bill", "--project", project, "-o", "json");
            return bill.findValuesAsText("workload").stream().distinct().count() >= Customers.APPLICATIONS_PER_PROJECT;
        });
    }

    /** Lasts one billing period. Returns the share of a CPU that each process used. */
    private Map<String, Double> rest() throws IOException, InterruptedException {
        Services.Sample before = services.sample();
        Thread.sleep(PERIOD);
        Map<String, Double> shares = services.sample().since(before).shares();
        shares.forEach((name, share) -> figure("rest-" + name, 100 * share, "%CPU"));
        services.mebibytes(Services.RESIDENT).forEach((name, resident) -> figure("memory-" + name, resident, "MiB"));
        return shares;
    }

    private void deploy(String project, Map<String, Double> atRest) throws Exception {
        double[] millis = new double[DEPLOYED_ALONE];
        Services.Sample before = services.sample();
        for (int i = 0; i < DEPLOYED_ALONE; i++) {
            long start = System.nanoTime();
            awaitResponse(customers.deploy(project, "late-" + i));
            millis[i] = (System.nanoTime() - start) / 1e6;
        }
        Services.Sample used = services.sample().since(before);
        figure("deploy-to-response", Figures.median(millis), "ms");
        used.cpuMillis()
                .forEach((name, cpu) -> figure(
                        "deploy-" + name,
                        (cpu - atRest.getOrDefault(name, 0.0) * used.wallMillis()) / DEPLOYED_ALONE,
                        "ms/application"));
    }

    private void awaitQuiet() throws Exception {
        await("the end of the controllers' writes", Duration.ZERO, () -> {
            ApiRequests before = ApiRequests.read(client);
            Thread.sleep(QUIET_TIME);
            return ApiRequests.read(client).since(before).writes() <= MAX_QUIET_WRITES;
        });
    }

    private void awaitResponse(String url) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url)).timeout(PERIOD).build();
        await("a response from " + url, Duration.ofMillis(20), () -> {
            try {
                return visitor.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode()
                        == HttpURLConnection.HTTP_OK;
            } catch (IOException _) {
                return false;
            }
        });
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

    private void figure(String name, double value, String unit) {
        out.figure(size + "-nodes-" + name, value, unit);
    }
}
