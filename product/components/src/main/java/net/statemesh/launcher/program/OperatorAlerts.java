// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.api.SystemNames;
import net.statemesh.join.grant.NodeWebhooks;
import net.statemesh.launcher.prometheus.AlertRules;
import net.statemesh.launcher.prometheus.Notification;
import net.statemesh.zone.leader.ZoneLease;

/**
 * Tells operators when {@code NodeUnhealthy} begins and ends for their nodes. Alertmanager would call any address, so the machine of the
 * leading master makes these calls itself.
 */
final class OperatorAlerts {
    private static final String ALERT = "NodeUnhealthy";
    private static final int MAX_CONCURRENT_CALLS = 16;
    private static final int MAX_ATTEMPTS = 120;
    private static final int MAX_ROUND_SECONDS = 60;
    private static final Logger LOG = Logger.getLogger(OperatorAlerts.class.getName());

    /** Returns the pending and firing alerts of Prometheus. */
    interface Source {
        List<JsonNode> alerts() throws IOException;
    }

    private final AlertRules rules;
    private final Source source;
    private final boolean allowsPrivate;
    private final Set<String> alerted = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
    private boolean wasLeading;

    OperatorAlerts(AlertRules rules, Source source, boolean allowsPrivate) {
        this.rules = rules;
        this.source = source;
        this.allowsPrivate = allowsPrivate;
    }

    void deliver(KubernetesClient administrator) throws IOException, InterruptedException {
        boolean isCurrent = wasLeading;
        wasLeading = false;
        if (!leads(administrator)) {
            return;
        }
        NodeWebhooks webhooks = new NodeWebhooks(administrator);
        if (!isCurrent) {
            alerted.clear();
            alerted.addAll(webhooks.alerted());
        }
        wasLeading = true;
        Map<String, Boolean> changes = changes(source.alerts(), alerted);
        attempts.keySet().retainAll(changes.keySet());
        List<Callable<Boolean>> calls = new ArrayList<>();
        changes.forEach((node, isFiring) -> calls.add(() -> tell(webhooks, node, isFiring)));
        // Slow webhooks must not keep the same nodes waiting, and slow name lookups would block the carriers of virtual
        // threads.
        Collections.shuffle(calls);
        try (ExecutorService threads = Executors.newFixedThreadPool(MAX_CONCURRENT_CALLS)) {
            threads.invokeAll(calls, MAX_ROUND_SECONDS, TimeUnit.SECONDS).stream()
                    .filter(call -> call.state() == Future.State.FAILED)
                    .findAny()
                    .ifPresent(call -> LOG.log(Level.WARNING, "event=operator-not-alerted", call.exceptionNow()));
        }
    }

    /** Returns true for each node whose alert has begun, and false where it has ended. An alert does not end while the checks cannot see nodes. */
    static Map<String, Boolean> changes(List<JsonNode> alerts, Set<String> alerted) {
        Map<String, Boolean> changes = new TreeMap<>();
        if (alerts.stream().anyMatch(alert -> isNamed(alert, "Watchdog"))
                && alerts.stream()
                        .noneMatch(alert -> isNamed(alert, "HealthChecksStopped")
                                || alert.at("/labels/check").asText().equals("api"))) {
            alerted.forEach(node -> changes.put(node, false));
        }
        for (JsonNode alert : alerts) {
            String node = alert.at("/labels/subject").asText();
            if (isNamed(alert, ALERT)) {
                changes.remove(node);
                if (alert.path("state").asText().equals("firing") && !alerted.contains(node)) {
                    changes.put(node, true);
                }
            }
        }
        return changes;
    }

    private static boolean isNamed(JsonNode alert, String name) {
        return alert.at("/labels/alertname").asText().equals(name);
    }

    private boolean leads(KubernetesClient administrator) {
        Lease lease = administrator
                .leases()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(ZoneLease.NAME)
                .get();
        return lease != null
                && String.valueOf(lease.getSpec().getHolderIdentity()).startsWith(rules.machine() + "_");
    }

    /** Returns whether the change is done with. */
    private boolean tell(NodeWebhooks webhooks, String node, boolean isFiring) throws InterruptedException {
        Optional<String> url = webhooks.of(node);
        if (url.isPresent()) {
            Optional<String> failure = new Notification(
                            ALERT,
                            Map.of("zone", rules.zone(), "check", "node", "subject", node, "severity", "warning"),
                            "The node " + node + " of zone " + rules.zone() + " is down or unhealthy.")
                    .post(url.get(), allowsPrivate, isFiring);
            failure.ifPresent(
                    reason -> LOG.info("event=operator-webhook-failed node=" + node + " reason=\"" + reason + "\""));
            if (failure.isPresent() && attempts.merge(node, 1, Integer::sum) < MAX_ATTEMPTS) {
                return false;
            }
        }
        webhooks.setAlerted(node, isFiring);
        attempts.remove(node);
        return isFiring ? alerted.add(node) : alerted.remove(node);
    }
}
