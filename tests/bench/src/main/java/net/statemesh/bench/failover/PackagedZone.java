// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Json;

/** A zone of {@code statemesh up}. */
final class PackagedZone implements LossyZone {
    static final Optional<String> BINARIES =
            Optional.ofNullable(System.getProperty("statemesh.binaries")).map("--binaries="::concat);

    /** With elections, a node that loses its power again and again would be jailed. */
    private static final List<String> FEATURES = List.of("--no-elections", "--no-billing");

    private final Product product;
    private final JsonNode started;

    PackagedZone(String... options) throws IOException {
        this(new Product(), options);
    }

    PackagedZone(Product product, String... options) throws IOException {
        this(product, FEATURES, options);
    }

    private PackagedZone(Product product, List<String> features, String... options) throws IOException {
        this.product = product;
        started = product.statemesh(up(product, features, options));
    }

    private static String[] up(Product product, List<String> features, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("up", "--detach", "-o", "json"));
        if (!Files.exists(product.folder())) { // An existing zone keeps its ports.
            arguments.addAll(List.of("--https-port=" + FreePorts.one(), "--http-port=" + FreePorts.one()));
        }
        arguments.addAll(features);
        arguments.addAll(List.of(options));
        return arguments.toArray(String[]::new);
    }

    /** Creates the empty machines of a zone on Kubernetes. Without executables, {@code up} stops after that step. */
    static void createMachines(Product product) throws IOException {
        ProcessBuilder up =
                product.command(up(product, FEATURES, "--engine=kubernetes", "--binaries=" + product.home()));
        try {
            product.run(up.redirectErrorStream(true));
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("does not contain etcd")) {
                throw e;
            }
        }
    }

    static PackagedZone withBilling(String... options) throws IOException {
        return new PackagedZone(new Product(), List.of(), options);
    }

    static String[] onKubernetes(String... options) {
        return Stream.of(Stream.of("--engine=kubernetes"), BINARIES.stream(), Stream.of(options))
                .flatMap(each -> each)
                .toArray(String[]::new);
    }

    Product product() {
        return product;
    }

    /** With SIGKILL; the supervisor starts it again. */
    void killProcess(String component) throws IOException {
        long pid = Json.standard()
                .readTree(product.folder().resolve("run/" + component + ".json").toFile())
                .path("pid")
                .asLong();
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    }

    /** The example application is there already. */
    @Override
    public URI deploy(String name, int replicas) throws IOException {
        product.statemesh("apps", "scale", name, Integer.toString(replicas), "-o", "json");
        return URI.create(started.path("example").path("url").asText());
    }

    @Override
    public List<String> nodes() {
        return started.path("nodes").valueStream().map(JsonNode::asText).toList();
    }

    @Override
    public Path authority() {
        return product.folder().resolve("ca.crt");
    }

    @Override
    public Path kubeconfig() {
        return product.folder().resolve("kubeconfig");
    }

    @Override
    public Instant kill(String node) throws IOException {
        return Instant.parse(product.statemesh("dev", "node", "kill", node, "-o", "json")
                .path("since")
                .asText());
    }

    @Override
    public void start(String node) throws IOException {
        product.statemesh("dev", "node", "start", node, "-o", "json");
    }

    @Override
    public void close() throws IOException {
        remove(product);
    }

    static void remove(Product product) throws IOException {
        if (Files.exists(product.folder())) {
            product.statemesh("down", "--purge", "--yes");
        }
        product.close();
    }
}
