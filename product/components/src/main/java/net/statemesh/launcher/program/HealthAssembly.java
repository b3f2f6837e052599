// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.EdgeReports;
import net.statemesh.cli.health.HealthReport;
import net.statemesh.cli.health.MachineReports;
import net.statemesh.daemon.Daemon;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.component.HealthEndpoint;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.health.AlertStandby;
import net.statemesh.launcher.health.HealthMonitor;
import net.statemesh.launcher.health.ServicesCondition;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.machine.Parts;

/** Starts the health monitor of each kind of machine. */
final class HealthAssembly {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private HealthAssembly() {}

    /** The first round waits, so that it does not compete with the start of the zone. */
    static Parts inLocalZone(Site site) throws IOException {
        MachineObserver observer = new MachineObserver(TIMEOUT);
        return start(
                observer,
                site.folder(),
                MachineObserver.LOCAL_HOST,
                () -> observer.localZone(Site.in(site.folder())),
                HealthEndpoint.port(site),
                HealthMonitor.INTERVAL);
    }

    static Parts onControlMachine(ZoneFolder folder) throws IOException {
        MachineObserver observer = new MachineObserver(TIMEOUT);
        return start(
                observer,
                folder,
                ControlMachine.read(folder).name(),
                () -> observer.controlMachine(ControlMachine.read(folder)),
                HealthEndpoint.CONTROL_PORT,
                Duration.ZERO);
    }

    static Daemon onNode(NodeFolder folder, String node) {
        MachineObserver observer = new MachineObserver(TIMEOUT);
        return new HealthMonitor(
                        () -> observer.otherMachine(false).checks(),
                        new ServicesCondition(node, () -> new ApiClient(Kubeconfig.read(folder.kubeconfig()), TIMEOUT)))
                .start(HealthMonitor.INTERVAL);
    }

    static Daemon onEdgeMachine(EdgeMachine machine) {
        MachineObserver observer = new MachineObserver(TIMEOUT);
        return new HealthMonitor(() -> observer.otherMachine(false).checks(), checks -> {
                    try (ApiClient api =
                            new ApiClient(Kubeconfig.read(machine.paths().node().kubeconfig()), TIMEOUT)) {
                        EdgeReports.publish(api, machine.profile().address(), checks, Instant.now());
                    }
                })
                .start(HealthMonitor.INTERVAL);
    }

    /** A machine exports its own checks and those of the whole zone, and publishes only its own. */
    private static Parts start(
            MachineObserver observer,
            ZoneFolder folder,
            String machine,
            Callable<HealthReport> report,
            int port,
            Duration delay)
            throws IOException {
        String release = Product.running().version();
        AtomicReference<Set<String>> standby = new AtomicReference<>(Set.of());
        HealthMonitor monitor = new HealthMonitor(
                () -> {
                    List<Check> all = report.call().checks();
                    standby.set(AlertStandby.leftToOthers(machine, all));
                    return observedOn(Set.of(machine, ""), all);
                },
                checks -> MachineReports.publish(
                        observer.api(folder), machine, release, observedOn(Set.of(machine), checks), Instant.now()),
                check -> Objects.requireNonNull(standby.get()).contains(check.title()));
        Parts parts = RolePages.serve(RolePages.onLoopback(port), Map.of(), monitor);
        parts.keep(observer);
        parts.keep(monitor.start(delay));
        return parts;
    }

    private static List<Check> observedOn(Set<String> machines, List<Check> checks) {
        return checks.stream()
                .filter(check -> machines.contains(check.machine()))
                .toList();
    }
}
