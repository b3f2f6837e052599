// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.machine.Json;
import net.statemesh.machine.Webhook;

/** An alert that StateMesh sends itself. */
public record Notification(String name, Map<String, String> labels, String summary) {
    static final String RUNBOOK = "file:///usr/share/doc/statemesh/runbook.md#";

    public static Notification test(Map<String, String> labels) {
        return new Notification("Test", labels, "This receiver gets alerts from StateMesh.");
    }

    /** Calls a webhook with the main fields of Alertmanager's format, and returns why that failed. */
    public Optional<String> post(String url, boolean allowsPrivate, boolean isFiring) throws InterruptedException {
        String status = isFiring ? "firing" : "resolved";
        ObjectNode alert = toJson().put("status", status);
        ObjectNode body = Json.object()
                .put("version", "4")
                .put("status", status)
                .put("groupKey", alert.path("labels").toString())
                .put("text", (isFiring ? "" : "Resolved: ") + summary);
        body.set("commonLabels", alert.path("labels"));
        body.set("commonAnnotations", alert.path("annotations"));
        body.putArray("alerts").add(alert);
        try {
            int code = Webhook.checked(url, allowsPrivate).post(body.toString());
            return code / 100 == 2 ? Optional.empty() : Optional.of("It responded with the status " + code + ".");
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return Optional.of("The call ended with " + e.getClass().getSimpleName() + ".");
        }
    }

    ObjectNode toJson() {
        ObjectNode alert = Json.object();
        new TreeMap<>(labels).forEach(alert.putObject("labels").put("alertname", name)::put);
        alert.putObject("annotations")
                .put("summary", summary)
                .put("runbook_url", RUNBOOK + name.toLowerCase(Locale.ROOT));
        return alert;
    }
}
