// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;

/**
 * Measures commands of the README's tour straight after the first {@code up}, and again with all AOT caches. It deletes
 * the caches of the checkout's product, and trains them again.
 */
public final class TourBenchmark implements Benchmark {
    @Override
    public String name() {
        return "tour";
    }

    @Override
    public void run(Figures out) throws IOException {
        run("statemesh", "--version"); // This packages the product if necessary.
        deleteCaches();
        Map<String, Double> first = tour();
        run("build", "train");
        tour().forEach((step, trained) -> {
            double untrained = first.getOrDefault(step, Double.NaN);
            out.figure("tour-" + step + "-first", untrained, "s");
            out.figure("tour-" + step + "-trained", trained, "s");
            out.ratio("tour-" + step, untrained / trained);
        });
    }

    private static Map<String, Double> tour() throws IOException {
        Map<String, Double> seconds = new LinkedHashMap<>();
        long start = System.nanoTime();
        try (PackagedZone zone = PackagedZone.withBilling()) {
            seconds.put("up", (System.nanoTime() - start) / 1e9);
            Product product = zone.product();
            Path site = Files.createDirectory(product.home().resolve("site"));
            seconds.put("list", product.seconds("apps list"));
            Files.writeString(site.resolve("index.html"), "<h1>Hello</h1>");
            seconds.put("deploy", product.seconds("deploy site --replicas 2 --path " + site));
            Files.writeString(site.resolve("index.html"), "<h1>Version 2</h1>");
            seconds.put("update", product.seconds("deploy site --path " + site));
            seconds.put("rollback", product.seconds("rollback site"));
            seconds.put("logs", product.seconds("logs site --tail 5"));
            seconds.put("explain", product.seconds("explain site"));
            seconds.put("volume", product.seconds("deploy site --replicas 1 --volume data:/data:1Gi"));
            seconds.put("towers", product.seconds("towers"));
        }
        return seconds;
    }

    private static void deleteCaches() throws IOException {
        try (Stream<Path> files = Files.list(Product.ROOT.resolve("launcher/target/statemesh/aot"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void run(String script, String argument) throws IOException {
        ProcessBuilder program = Product.program(script, argument);
        program.environment().put("STATEMESH_NO_TRAINING", "1");
        try (Product product = new Product()) {
            product.run(program);
        }
    }
}
