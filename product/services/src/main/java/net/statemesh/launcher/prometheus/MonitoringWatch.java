// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.folder.ZoneFolder;

/** Reports the two components that cannot report themselves: Prometheus through Alertmanager, and Alertmanager directly to the webhook. */
public final class MonitoringWatch implements Daemon.Turn {
    private static final int MAX_FAILURES = 3;
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    private final Prometheus prometheus;
    private final Alertmanager alertmanager;
    private final Map<String, String> labels;
    private int prometheusFailures;
    private int alertmanagerFailures;
    private boolean hasReportedPrometheus;
    private boolean hasReportedAlertmanager;

    public MonitoringWatch(ZoneFolder folder, Map<String, String> labels) {
        this.prometheus = new Prometheus(folder);
        this.alertmanager = new Alertmanager(folder);
        this.labels = labels;
    }

    @Override
    public Duration take() throws IOException, InterruptedException {
        Optional<AlertReceiver> receiver = alertmanager.receiver();
        if (receiver.isPresent()) {
            watchAlertmanager(receiver.get().webhook());
            watchPrometheus();
        }
        return INTERVAL;
    }

    private void watchAlertmanager(String webhook) throws InterruptedException {
        alertmanagerFailures = alertmanager.problem().isPresent() ? alertmanagerFailures + 1 : 0;
        boolean isDown = alertmanagerFailures >= MAX_FAILURES;
        if (isDown != hasReportedAlertmanager
                && !webhook.isEmpty()
                && down(Alertmanager.NAME).post(webhook, true, isDown).isEmpty()) {
            hasReportedAlertmanager = isDown;
        }
    }

    private void watchPrometheus() throws IOException {
        prometheusFailures = prometheus.problem().isPresent() ? prometheusFailures + 1 : 0;
        boolean isDown = prometheusFailures >= MAX_FAILURES;
        if ((isDown || hasReportedPrometheus) && alertmanagerFailures == 0) {
            alertmanager.raise(down(Prometheus.NAME), isDown ? LIFETIME : Duration.ZERO);
            hasReportedPrometheus = isDown;
        }
    }

    private Notification down(String component) {
        Map<String, String> all = new TreeMap<>(labels);
        all.putAll(Map.of("check", "component", "subject", component, "severity", "critical"));
        return new Notification(
                "ComponentDown",
                all,
                "The component " + component + " does not respond, so this machine sends no other alerts.");
    }
}
