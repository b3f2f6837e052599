// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import java.util.Map;
import net.statemesh.api.ZoneSettings;

/**
 * The waits between a failing check and its notification, which all follow from the zone's alert delay. A longer delay postpones only
 * the alerts, and not their evaluation or delivery. Pure.
 */
public record AlertTiming(int delaySeconds) {
    public static final AlertTiming DEFAULT = new AlertTiming(30);

    public static AlertTiming of(ZoneSettings zone) {
        Integer seconds = zone.alertDelaySeconds();
        return seconds == null ? DEFAULT : new AlertTiming(seconds);
    }

    /**
     * Returns how long the condition of each alert about a failure must last. {@code HealthChecksStopped} never fires sooner than by
     * default, because one missed scrape satisfies its condition.
     */
    Map<String, Integer> pendingSeconds() {
        return Map.of(
                "HealthChecksStopped",
                Math.max(delaySeconds, DEFAULT.delaySeconds),
                "ComponentDown",
                delaySeconds * 2 / 3,
                "NodeUnhealthy",
                delaySeconds,
                "CheckFailing",
                delaySeconds);
    }

    int evaluationSeconds() {
        return groupIntervalSeconds() / 3;
    }

    int groupWaitSeconds() {
        return groupIntervalSeconds() / 6;
    }

    int groupIntervalSeconds() {
        return Math.min(delaySeconds, DEFAULT.delaySeconds);
    }
}
