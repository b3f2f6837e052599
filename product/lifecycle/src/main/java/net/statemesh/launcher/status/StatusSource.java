// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.status;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.HealthReport;
import net.statemesh.cli.health.ZoneObserver;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.Removal;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.program.MachineObserver;

/** What {@code status}, {@code doctor} and {@code support-bundle} look at. */
public sealed interface StatusSource {
    /** Includes the warm-up of the command, which takes seconds on a busy machine. */
    Duration TIMEOUT = Duration.ofSeconds(15);

    HealthReport report() throws IOException;

    /** A zone of {@code up}, which need not exist. */
    record Local(ZoneFolder folder) implements StatusSource {
        @Override
        public HealthReport report() throws IOException {
            ZoneStatus status = new StatusReport(folder).look();
            return new HealthReport(status.zone(), status.ready(), status.problems(), status.checks());
        }
    }

    record Control(ZoneFolder folder) implements StatusSource {
        @Override
        public HealthReport report() throws IOException {
            try (MachineObserver observer = new MachineObserver(TIMEOUT)) {
                ControlMachine machine = ControlMachine.read(folder);
                HealthReport report = observer.controlMachine(machine);
                if (machine.record().phase() == ControlRecord.Phase.ESTABLISHED
                        && report.checks().stream()
                                .anyMatch(check -> check.fails() && check.name().equals("api"))
                        && Removal.isConfirmed(machine)) {
                    return HealthReport.of(
                            report.zone(),
                            List.of(Check.failing(
                                    "machine",
                                    machine.name(),
                                    "It has been removed from the zone.",
                                    "Run 'statemesh zone control reset' to uninstall its services.")));
                }
                return report;
            }
        }
    }

    /** A node, an edge machine or a validator. */
    record Machine() implements StatusSource {
        @Override
        public HealthReport report() throws IOException {
            try (MachineObserver observer = new MachineObserver(TIMEOUT)) {
                return observer.otherMachine(true);
            }
        }
    }

    record Remote(Supplier<ApiClient> clients) implements StatusSource {
        @Override
        public HealthReport report() {
            try (ApiClient api = clients.get()) {
                return new ZoneObserver(api).report();
            }
        }
    }
}
