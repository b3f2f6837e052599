// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.bench.Figures;
import net.statemesh.load.Outcome;
import net.statemesh.load.SteadyRequests;

/**
 * Power losses of one node after the other under steady requests. Times count from just before the power goes to when a watch of the
 * API shows the change. The load of the machine is printed too: where it is high, the figures are the machine's.
 */
final class Losses {
    static final int LOSSES = Integer.getInteger("bench.rounds", 20);
    private static final int REPLICAS = 3;
    private static final int PER_SECOND = 200;
    private static final String APPLICATION = "hello";
    private static final double PERCENTILE = 0.99;

    /** One power loss: how many replicas it took, when it happened, when it was known, and when all replicas were ready again. */
    private record Loss(long replicas, Instant lost, Instant verdict, Instant replaced) {
        long since(Instant end) {
            return Duration.between(lost, end).toMillis();
        }

        /** Whether a request was under way at some moment between loss and verdict. */
        boolean concerns(Outcome request) {
            return request.sentAt().isBefore(verdict) && request.endedAt().isAfter(lost);
        }
    }

    private final String name;
    private final LossyZone.Start engine;

    /** @param name begins the names of all figures */
    Losses(String name, LossyZone.Start engine) {
        this.name = name;
        this.engine = engine;
    }

    void run(Figures out) throws Exception {
        try (LossyZone zone = engine.start();
                ZoneWatch watch = new ZoneWatch(zone.kubeconfig(), APPLICATION)) {
            watch.when("heartbeats of all nodes", () -> zone.nodes().stream().allMatch(watch::isUsed));
            URI url = zone.deploy(APPLICATION, REPLICAS);
            watch.when("all replicas ready", () -> watch.readyElsewhere("") == REPLICAS);
            try (SteadyRequests requests = new SteadyRequests(url, zone.authority(), PER_SECOND)) {
                List<Loss> losses = new ArrayList<>();
                for (int i = 0; i < LOSSES; i++) {
                    Loss loss =
                            lose(zone, watch, zone.nodes().get(i % zone.nodes().size()));
                    losses.add(loss);
                    System.err.printf(
                            "bench: loss %d of %d, dead after %d ms, %d of %d replicas replaced after %d ms, %d requests failed so far%n",
                            losses.size(),
                            LOSSES,
                            loss.since(loss.verdict()),
                            loss.replicas(),
                            REPLICAS,
                            loss.since(loss.replaced()),
                            requests.failures().size());
                }
                requests.finish();
                print(out, losses, requests);
                tellCauses(requests.failures());
            }
        }
    }

    private static Loss lose(LossyZone zone, ZoneWatch watch, String node) throws Exception {
        watch.when("replicas on " + node, () -> watch.hasReplicas(node));
        long replicas = REPLICAS - watch.readyElsewhere(node);
        Instant since = zone.kill(node);
        Instant verdict = watch.when(node + " dead", () -> watch.isDead(node));
        Instant replaced = watch.when("replicas elsewhere", () -> watch.readyElsewhere(node) == REPLICAS);
        zone.start(node);
        watch.when(node + " used again", () -> watch.isUsed(node));
        return new Loss(replicas, since, verdict, replaced);
    }

    private void print(Figures out, List<Loss> losses, SteadyRequests requests) {
        List<Long> detection = millis(losses, Loss::verdict);
        List<Long> replacement = millis(losses, Loss::replaced);
        List<Outcome> failures = requests.failures();
        int inside = (int) failures.stream()
                .filter(failure -> losses.stream().anyMatch(loss -> loss.concerns(failure)))
                .count();
        out.figure(name + "-losses", losses.size(), "losses");
        out.figure(name + "-detection-p50", percentile(detection, 0.5), "ms");
        out.figure(name + "-detection-p99", percentile(detection, PERCENTILE), "ms");
        out.figure(name + "-replaced-p50", percentile(replacement, 0.5), "ms");
        out.figure(name + "-replaced-p95", percentile(replacement, 0.95), "ms");
        out.figure(name + "-replaced-p99", percentile(replacement, PERCENTILE), "ms");
        out.figure(name + "-requests", requests.outcomes().size(), "requests");
        out.figure(name + "-failed-between-loss-and-verdict", inside, "requests");
        out.figure(name + "-failed-otherwise", failures.size() - inside, "requests");
        out.figure(
                name + "-slowest-answer",
                (double) requests.outcomes().stream()
                        .mapToLong(Outcome::millis)
                        .max()
                        .orElse(0),
                "ms");
        out.figure(
                name + "-load-average",
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                "processes");
    }

    private static void tellCauses(List<Outcome> failures) {
        failures.stream()
                .collect(Collectors.groupingBy(
                        failure -> failure.status() == 0 ? failure.trouble() : "answer " + failure.status(),
                        TreeMap::new,
                        Collectors.counting()))
                .forEach((cause, count) -> System.err.printf("bench: %d requests failed: %s%n", count, cause));
    }

    private static List<Long> millis(List<Loss> losses, Function<Loss, Instant> end) {
        return losses.stream().map(loss -> loss.since(end.apply(loss))).sorted().toList();
    }

    /** The smallest value that so large a share of all does not exceed. */
    static double percentile(List<Long> sorted, double share) {
        return sorted.get((int) Math.ceil(share * sorted.size()) - 1);
    }
}
