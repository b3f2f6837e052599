// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.traffic.TrafficReport;

/** An application under load in virtual time: routers that report, replicas that take their time to start, masters that come and go. */
final class PlayedLoad {
    static final String NAME = "team/shop";
    private static final int START_SECONDS = 8;
    private static final int PERIOD_SECONDS = (int) TrafficReport.PERIOD.toSeconds();

    /** The count became {@code to}. */
    record Change(int second, int from, int to, String reason, String why) {}

    final List<Change> changes = new ArrayList<>();
    /** Routers whose reports do not arrive. */
    final Set<Integer> cutOff = new HashSet<>();

    int second;
    int replicas;
    int lastRequestSecond;
    long generation = 1;
    Map<Target, Reading> use = Map.of();

    private final Autoscaling spec;
    private final Random random;
    private final int[] counted;
    private final Map<String, String> texts = new HashMap<>();
    private final List<Map<String, Double>> named = new ArrayList<>();
    private RouterReports reports = new RouterReports();
    private Scaler scaler = new Scaler();
    private int readyAtSecond;
    private int masterBackAtSecond;

    PlayedLoad(Autoscaling spec, int replicas, int routers, long seed) {
        this.spec = spec;
        this.replicas = replicas;
        this.random = new Random(seed);
        this.counted = new int[routers];
        IntStream.range(0, routers).forEach(_ -> named.add(Map.of()));
    }

    /** Another master leads after so many seconds, and knows the count and the reports alone. */
    void loseMaster(int seconds) {
        masterBackAtSecond = second + seconds;
        scaler = new Scaler();
        reports = new RouterReports();
    }

    /** Requests come independently of each other, so many a second on average. */
    PlayedLoad run(int seconds, double perSecond) {
        for (int i = 0; i < seconds; i++) {
            int requests = 0;
            for (double at = random.nextExponential(); at < perSecond; at += random.nextExponential()) {
                requests++;
            }
            step(requests);
        }
        return this;
    }

    void step(int requests) {
        second++;
        for (int i = 0; i < requests; i++) {
            counted[random.nextInt(counted.length)]++;
            lastRequestSecond = second;
        }
        IntStream.range(0, counted.length).forEach(this::report);
        if (second >= masterBackAtSecond) {
            long now = second * 1000L;
            reports.take(texts, now);
            reports.gone(now).forEach(texts::remove);
            scaler.decide(new Scaler.Look(
                            now, spec, generation, replicas, second < readyAtSecond, reports.of(NAME, now), use))
                    .ifPresent(this::carryOut);
        }
    }

    private void report(int router) {
        if ((second + router) % PERIOD_SECONDS == 0) {
            named.set(
                    router, counted[router] == 0 ? Map.of() : Map.of(NAME, counted[router] / (double) PERIOD_SECONDS));
            counted[router] = 0;
        } else if (counted[router] > 0 && named.get(router).isEmpty()) {
            named.set(router, Map.of(NAME, 0.0));
        } else {
            return;
        }
        if (!cutOff.contains(router)) {
            texts.put("router-" + router, new TrafficReport(second, named.get(router), false).text());
        }
    }

    private void carryOut(Scaler.Decision decision) {
        changes.add(new Change(second, replicas, decision.replicas(), decision.reason(), decision.why()));
        readyAtSecond = decision.replicas() > replicas ? second + START_SECONDS : readyAtSecond;
        replicas = decision.replicas();
    }
}
