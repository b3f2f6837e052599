// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.api.traffic.TrafficReport;

/**
 * The {@link Demand} of every {@link Scaled} application. Thread-safe, except that only one thread may end periods and
 * build reports.
 */
public final class Demands {
    private static final double HUNDREDTHS = 100;

    private final Map<String, Demand> applications = new ConcurrentHashMap<>();
    private final AtomicInteger held = new AtomicInteger();
    private final Semaphore news = new Semaphore(0);
    private long reports;

    Demand of(String application) {
        return applications.computeIfAbsent(application, _ -> new Demand(held, news::release));
    }

    void forget(String application) {
        applications.remove(application);
    }

    public boolean isEmpty() {
        return applications.isEmpty();
    }

    public int held() {
        return held.get();
    }

    /** Waits until an idle application gets a request. Returns false on timeout. */
    public boolean awaitNews(Duration timeout) throws InterruptedException {
        boolean any = news.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
        news.drainPermits();
        return any;
    }

    /** Computes the request rates since the last call. */
    public void endPeriod(Duration length) {
        double seconds = length.toNanos() / 1e9;
        applications.values().forEach(demand -> demand.endPeriod(seconds));
    }

    /** If the report must be truncated, applications with held requests come first. */
    public TrafficReport report() {
        List<Map.Entry<String, Demand>> busy = new ArrayList<>();
        for (Map.Entry<String, Demand> each : applications.entrySet()) {
            if (each.getValue().isWaitedFor()) {
                busy.addFirst(each);
            } else if (each.getValue().isBusy()) {
                busy.addLast(each);
            }
        }
        Map<String, Double> rates = new HashMap<>();
        busy.stream()
                .limit(TrafficReport.MAX_APPLICATIONS)
                .forEach(each ->
                        rates.put(each.getKey(), Math.round(each.getValue().perSecond() * HUNDREDTHS) / HUNDREDTHS));
        return new TrafficReport(++reports, rates, rates.size() < busy.size());
    }
}
