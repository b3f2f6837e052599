// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;

/**
 * Powers off the node of a replica with a volume, and measures the time until its replacement is ready. It does so on
 * the embedded engine, and then on enrolled nodes. All replicas of the volume are in sync before each loss.
 */
public final class VolumeFailoverBenchmark implements Benchmark {
    @Override
    public String name() {
        return "failover-volume";
    }

    @Override
    public void run(Figures out) throws Exception {
        measure(out, name() + "-embedded");
        measure(out, name() + "-enrolled", PackagedZone.onKubernetes());
    }

    private static void measure(Figures out, String name, String... options) throws Exception {
        List<Long> millis = new ArrayList<>();
        try (PackagedZone zone = new PackagedZone(options);
                ZoneWatch watch = new ZoneWatch(zone.kubeconfig(), "hello")) {
            zone.product().text("deploy", "hello", "--replicas", "1", "--volume", "data:/data:1Gi");
            for (int loss = 1; loss <= Losses.LOSSES; loss++) {
                millis.add(lose(zone, watch).toMillis());
                System.err.printf(
                        "bench: loss %d of %d, replaced after %d ms%n", loss, Losses.LOSSES, millis.getLast());
            }
        }
        millis.sort(null);
        out.figure(name + "-losses", millis.size(), "losses");
        out.figure(name + "-replaced-p50", Losses.percentile(millis, 0.5), "ms");
        out.figure(name + "-replaced-p95", Losses.percentile(millis, 0.95), "ms");
    }

    private static Duration lose(PackagedZone zone, ZoneWatch watch) throws Exception {
        watch.when("all nodes", () -> zone.nodes().stream().allMatch(watch::isUsed));
        VolumeFaults.await("three replicas of the volume", watch::areVolumesHealthy);
        String node = zone.nodes().stream().filter(watch::hasReplicas).findAny().orElseThrow();
        Instant lost = zone.kill(node);
        Instant replaced = watch.when("a replica elsewhere", () -> watch.readyElsewhere(node) == 1);
        VolumeFaults.await("the lost replica of the volume", () -> !watch.areVolumesHealthy());
        zone.start(node);
        return Duration.between(lost, replaced);
    }
}
