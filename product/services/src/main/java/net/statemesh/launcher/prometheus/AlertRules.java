// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;

/** The shipped rules, as one control machine evaluates them. They use only loopback, so they need neither the API server nor the master. */
public record AlertRules(String zone, String machine, int healthPort) {
    static final String FILE = "rules.yml";

    static String text() throws IOException {
        try (InputStream in = Objects.requireNonNull(AlertRules.class.getResourceAsStream(FILE))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /** Returns the shipped rules with the zone's delays. */
    static String text(AlertTiming timing) throws IOException {
        String text = text();
        for (Map.Entry<String, Integer> alert : timing.pendingSeconds().entrySet()) {
            text = text.replaceFirst(
                    "(?s)(- alert: " + alert.getKey() + "\n.*? for:) \\w+", "$1 " + alert.getValue() + "s");
        }
        return text;
    }

    /** Returns the labels that every alert of this machine has. */
    public Map<String, String> labels() {
        return Map.of("zone", zone, "machine", machine);
    }

    /** Returns the rest of {@code prometheus.yml}, which continues the list of scrape jobs. */
    String configuration(AlertTiming timing) {
        return """
                  - job_name: health
                    static_configs: [{targets: ['127.0.0.1:%d']}]
                  - job_name: alertmanager
                    scrape_interval: 1m
                    scheme: https
                    tls_config: &tls {ca_file: alerts-ca.crt, cert_file: alerts.crt, key_file: alerts.key}
                    file_sd_configs: &targets [{files: [%s], refresh_interval: 1m}]
                alerting:
                  alert_relabel_configs: [{action: drop, source_labels: [standby], regex: 'true'}, {action: labeldrop, regex: job|instance}]
                  alertmanagers: [{scheme: https, tls_config: *tls, file_sd_configs: *targets}]
                rule_files: [%s]
                global:
                  scrape_interval: 10s
                  evaluation_interval: %ds
                  external_labels: {zone: '%s', machine: '%s'}
                """.formatted(healthPort, Alertmanager.TARGETS, FILE, timing.evaluationSeconds(), zone, machine);
    }
}
