// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.traffic.TrafficReport;

/** The last report of each router, and when it was first seen. */
public final class RouterReports {
    /** A router that is silent for longer may have requests of which nobody knows. */
    static final long OVERDUE_MILLIS = 3 * TrafficReport.PERIOD.toMillis();
    /** Then it is taken to have ended. */
    static final long GONE_MILLIS = 60_000;

    private final Map<String, Heard> routers = new HashMap<>();

    private record Heard(String text, TrafficReport report, long atMillis) {}

    /** Takes the reports as they stand now, by router; one that cannot be read says nothing of any application. */
    public void take(Map<String, String> texts, long nowMillis) {
        routers.keySet().retainAll(texts.keySet());
        texts.forEach((router, text) -> {
            Heard before = routers.get(router);
            if (before == null || !before.text().equals(text)) {
                routers.put(
                        router,
                        new Heard(
                                text,
                                TrafficReport.parse(text).orElseGet(() -> new TrafficReport(0, Map.of(), true)),
                                nowMillis));
            }
        });
    }

    /** For {@code project/name}. */
    public Requests of(String application, long nowMillis) {
        double perSecond = 0;
        boolean any = false;
        boolean complete = !routers.isEmpty();
        for (Heard heard : routers.values()) {
            Double rate = heard.report().requestsPerSecond().get(application);
            if (nowMillis - heard.atMillis() > OVERDUE_MILLIS) {
                complete = false;
            } else if (rate == null) {
                complete &= !heard.report().partial();
            } else {
                any = true;
                perSecond += rate;
            }
        }
        return new Requests(perSecond, any, complete);
    }

    /** Routers whose reports are to be removed. */
    public List<String> gone(long nowMillis) {
        return routers.entrySet().stream()
                .filter(each -> nowMillis - each.getValue().atMillis() > GONE_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
    }
}
