// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/** Renders {@code alertmanager.yml}. Pure. */
final class AlertmanagerConfig {
    /** The default template links to Alertmanager's web page, which no reader can open. */
    private static final String MAIL = """
            {{ range .Alerts }}{{ .Status }} on {{ .Labels.machine }}: {{ .Annotations.summary }}
            Runbook: {{ .Annotations.runbook_url }}

            {{ end }}""";

    private AlertmanagerConfig() {}

    /** Alertmanager remembers notifications by the receiver's name, so a new receiver needs a new name to get the alerts that already fire. */
    static String of(AlertReceiver receiver, AlertTiming timing) {
        String alerts = "alerts-" + receiver.revision();
        String notices = "notices-" + receiver.revision();
        boolean hasHeartbeat = !receiver.heartbeat().isEmpty();
        ArrayNode receivers = Json.array()
                .add(receiver(alerts, receiver.webhook(), receiver.email(), true))
                .add(receiver(notices, receiver.webhook(), receiver.email(), false))
                .add(receiver("heartbeat", receiver.heartbeat(), null, false));
        // A repetition waits for the next group interval, so 50 seconds result in a minute.
        return """
                route:
                  receiver: %s
                  group_by: [zone, alertname, check]
                  group_wait: %ds
                  group_interval: %ds
                  repeat_interval: 12h
                  routes:
                    - {matchers: [alertname=Test], receiver: %s, group_wait: 0s}
                    - {matchers: [alertname=Watchdog], receiver: %s, group_wait: 0s, group_interval: 30s, repeat_interval: %s}
                receivers: %s
                """.formatted(
                        alerts,
                        timing.groupWaitSeconds(),
                        timing.groupIntervalSeconds(),
                        notices,
                        hasHeartbeat ? "heartbeat" : notices,
                        hasHeartbeat ? "50s" : "24h",
                        receivers);
    }

    private static ObjectNode receiver(
            String name, String webhook, AlertReceiver.@Nullable Email email, boolean sendsResolved) {
        ObjectNode receiver = Json.object().put("name", name);
        if (!webhook.isEmpty()) {
            receiver.putArray("webhook_configs")
                    .addObject()
                    .put("url", URI.create(webhook).toASCIIString())
                    .put("send_resolved", sendsResolved);
        }
        if (email != null) {
            receiver.putArray("email_configs")
                    .addObject()
                    .put("to", String.join(", ", email.to()))
                    .put("from", email.from())
                    .put("smarthost", email.server())
                    .put("auth_username", email.user())
                    .put("auth_password", email.password())
                    // Some servers refuse the default greeting, which is localhost.
                    .put("hello", email.from().replaceFirst(".*@", ""))
                    .put("html", "")
                    .put("text", MAIL)
                    .put("require_tls", email.needsStartTls())
                    .put("send_resolved", sendsResolved);
        }
        return receiver;
    }
}
