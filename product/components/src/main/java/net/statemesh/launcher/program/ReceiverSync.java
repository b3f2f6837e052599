// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.Services;
import net.statemesh.launcher.control.ControlLock;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.prometheus.AlertReceiver;
import net.statemesh.launcher.prometheus.AlertRules;
import net.statemesh.launcher.prometheus.AlertTiming;
import net.statemesh.launcher.prometheus.Alertmanager;
import net.statemesh.launcher.prometheus.Notification;
import net.statemesh.launcher.prometheus.ReceiverStore;

/** Runs this machine's Alertmanager while the zone has a receiver. Nothing changes while the API server is unavailable. */
final class ReceiverSync {
    /** Alertmanager tries to deliver the test for this long. */
    private static final Duration TEST_LIFETIME = Duration.ofMinutes(2);

    private final ZoneFolder folder;
    private final Services services;
    private final AlertRules rules;
    private final Alertmanager alertmanager;
    private String appliedRevision = "";

    ReceiverSync(ZoneFolder folder, Services services, AlertRules rules) {
        this.folder = folder;
        this.services = services;
        this.rules = rules;
        this.alertmanager = new Alertmanager(folder);
    }

    /** Defines the service, if the machine has a receiver and the package. */
    static Optional<ProcessDefinition> alertmanager(ZoneFolder folder, AlertTiming timing) {
        return Optional.of(new Alertmanager(folder))
                .filter(Alertmanager::isEnabled)
                .map(server -> ProcessDefinition.of(
                                Alertmanager.NAME,
                                () -> Service.of(Alertmanager.NAME, "StateMesh zone: Alertmanager", server.command()))
                        .configuredBy(server.config(), () -> server.writeFiles(timing))
                        .alsoReading(server.certificate())
                        .readyUnless(server::problem));
    }

    void follow(KubernetesClient administrator, AlertTiming timing) throws IOException {
        ReceiverStore store = new ReceiverStore(administrator);
        ReceiverStore.Status status = store.status().orElse(null);
        if (status == null) {
            remove();
        } else if (!Alertmanager.isInstalled()) {
            store.report(status, rules.machine(), "the package prometheus-alertmanager is missing");
        } else {
            boolean hasReported = status.of(rules.machine()).equals(Optional.of(ReceiverStore.READY));
            if (!status.revision().equals(appliedRevision) && !(hasReported && uses(status.revision()))) {
                start(store.read(), timing);
            }
            appliedRevision = status.revision();
            if (!hasReported && alertmanager.problem().isEmpty()) {
                alertmanager.raise(Notification.test(rules.labels()), TEST_LIFETIME);
                store.report(status, rules.machine(), ReceiverStore.READY);
            }
        }
    }

    /** After a restore, the zone can have a report of a machine that has lost its files. */
    private boolean uses(String revision) throws IOException {
        return alertmanager.receiver().map(AlertReceiver::revision).equals(Optional.of(revision))
                && services.installed().stream()
                        .anyMatch(service -> service.name().equals(Alertmanager.NAME));
    }

    private void start(AlertReceiver receiver, AlertTiming timing) throws IOException {
        try (Closeable _ = ControlLock.take(folder)) {
            alertmanager.use(Optional.of(receiver));
            services.start(
                    List.of(new HostComponent(alertmanager(folder, timing).orElseThrow()).configure()));
        }
    }

    private void remove() throws IOException {
        appliedRevision = "";
        if (alertmanager.hasReceiver()) {
            try (Closeable _ = ControlLock.take(folder)) {
                services.remove(Alertmanager.NAME);
                alertmanager.use(Optional.empty());
            }
        }
    }
}
