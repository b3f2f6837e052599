// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.component.HealthEndpoint;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.prometheus.AlertRules;
import net.statemesh.launcher.prometheus.AlertTiming;
import net.statemesh.launcher.prometheus.MonitoringWatch;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.machine.Parts;

/** The component of a control machine that follows the zone's receiver, watches Prometheus and Alertmanager, and alerts operators. */
final class ZoneAlerts {
    static final String NAME = "zone-alerts";

    private static final Duration RECEIVER_INTERVAL = Duration.ofSeconds(5);
    private static final Duration OPERATOR_INTERVAL = Duration.ofSeconds(30);
    private static final Set<Class<? extends Exception>> FORESEEN =
            Set.of(IOException.class, StateMeshException.class, KubernetesClientException.class);

    private interface Step {
        void run(KubernetesClient administrator) throws IOException, InterruptedException;
    }

    private ZoneAlerts() {}

    static ProcessDefinition definition(ControlMachine machine) {
        return ProcessDefinition.ofRole(
                        NAME,
                        "StateMesh zone: alerts",
                        NAME,
                        "--data",
                        machine.folder().root())
                .sharing(SharedProcess.MACHINE);
    }

    static AlertRules rules(ControlMachine machine) {
        return new AlertRules(machine.settings().name(), machine.name(), HealthEndpoint.CONTROL_PORT);
    }

    static void run(RoleOptions options) throws IOException, InterruptedException {
        ZoneFolder folder = new ZoneFolder(options.file("--data"));
        AlertRules rules = rules(ControlMachine.read(folder));
        ReceiverSync receiver = new ReceiverSync(folder, Host.services(), rules);
        OperatorAlerts operators = new OperatorAlerts(rules, new Prometheus(folder)::alerts, false);
        try (RoleLife life = new RoleLife();
                AdministratorClient administrator = new AdministratorClient(folder);
                Parts parts = new Parts()) {
            parts.keep(Daemon.start("monitoring-watch", FORESEEN, new MonitoringWatch(folder, rules.labels())));
            parts.keep(repeat(
                    "alert-receiver",
                    RECEIVER_INTERVAL,
                    folder,
                    administrator,
                    client -> receiver.follow(
                            client, AlertTiming.of(ControlMachine.read(folder).settings()))));
            parts.keep(repeat("operator-alerts", OPERATOR_INTERVAL, folder, administrator, operators::deliver));
            life.untilSignalled();
        }
    }

    private static Daemon repeat(
            String name, Duration interval, ZoneFolder folder, AdministratorClient administrator, Step step) {
        return Daemon.start(name, FORESEEN, () -> {
            if (ControlMachine.read(folder).record().phase() == ControlRecord.Phase.ESTABLISHED) {
                step.run(administrator.get());
            }
            return interval;
        });
    }
}
