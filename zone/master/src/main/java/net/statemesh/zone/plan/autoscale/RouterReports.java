// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.traffic.TrafficReport;

/** The last report of each router, with the time at which it was first seen. Not thread-safe. */
public final class RouterReports {
    /** After this silence, a router may have unreported requests. */
    static final long OVERDUE_MILLIS = 3 * TrafficReport.PERIOD.toMillis();
    /** After this silence, a router counts as terminated. */
    static final long GONE_MILLIS = 60_000;

    private final Map<String, Received> routers = new HashMap<>();

    private record Received(String text, TrafficReport report, long atMillis) {}

    /** Takes the current reports by router. A malformed one counts as partial and empty. */
    public void take(Map<String, String> texts, long nowMillis) {
        routers.keySet().retainAll(texts.keySet());
        texts.forEach((router, text) -> {
            Received before = routers.get(router);
            if (before == null || !before.text().equals(text)) {
                routers.put(
                        router,
                        new Received(
                                text,
                                TrafficReport.parse(text).orElseGet(() -> new TrafficReport(0, Map.of(), true)),
                                nowMillis));
            }
        });
    }

    /** Sums the reports for {@code project/name}. */
    public Requests of(String application, long nowMillis) {
        double perSecond = 0;
        boolean any = false;
        boolean complete = !routers.isEmpty();
        for (Received received : routers.values()) {
            Double rate = received.report().requestsPerSecond().get(application);
            if (nowMillis - received.atMillis() > OVERDUE_MILLIS) {
                complete = false;
            } else if (rate == null) {
                complete &= !received.report().partial();
            } else {
                any = true;
                perSecond += rate;
            }
        }
        return new Requests(perSecond, any, complete);
    }

    /** Returns the routers whose reports should be removed. */
    public List<String> gone(long nowMillis) {
        return routers.entrySet().stream()
                .filter(each -> nowMillis - each.getValue().atMillis() > GONE_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
    }
}
