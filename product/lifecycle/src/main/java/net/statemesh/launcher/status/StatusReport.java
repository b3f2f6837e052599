// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.HealthReport;
import net.statemesh.cli.health.ZoneObserver;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cluster.service.Service;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.down.Leftovers;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.health.Probes;
import net.statemesh.launcher.host.ServiceProcesses;
import net.statemesh.launcher.host.SharedServices;
import net.statemesh.launcher.network.Underlay;
import net.statemesh.launcher.power.NamespaceMachine;
import net.statemesh.launcher.process.ProcessIdentity;
import net.statemesh.launcher.process.ProcessTable;
import net.statemesh.launcher.program.AgentProgram;
import net.statemesh.launcher.program.MachineObserver;
import net.statemesh.launcher.program.MasterProgram;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.program.StorageProgram;
import net.statemesh.launcher.program.TowerProgram;
import net.statemesh.launcher.program.ValidatorProgram;
import net.statemesh.launcher.status.ZoneStatus.ComponentStatus;
import net.statemesh.launcher.status.ZoneStatus.NodeStatus;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.SupervisorProcess;
import org.jspecify.annotations.Nullable;

/** Looks at a zone without changing it. */
public final class StatusReport {
    private static final long MILLIS_PER_TICK = 10;
    /** On a machine that is busy a zone that works takes some seconds to say so. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ZoneFolder folder;

    public StatusReport(ZoneFolder folder) {
        this.folder = folder;
    }

    /** {@link LauncherErrors#NO_ZONE} when the folder holds none. */
    public ZoneStatus look() throws IOException {
        ZoneRecord zone = ZoneRecord.in(folder);
        List<String> problems = new ArrayList<>();
        if (Engine.of(folder) == Engine.KUBERNETES) {
            return lookAtMachines(zone, problems);
        }
        List<ComponentStatus> components = components(zone, problems);
        boolean runs = components.stream().anyMatch(one -> one.pid() > 0);
        if (runs) {
            problems.addAll(ValidatorProgram.troubles(new Site(folder, zone)));
        }
        List<NodeStatus> nodes = runs ? nodes(zone, problems) : List.of();
        List<String> reachable =
                nodes.stream().filter(NodeStatus::ready).map(NodeStatus::name).toList();
        problems.addAll(TowerProgram.troubles(new Site(folder, zone), reachable));
        problems.addAll(StorageProgram.troubles(new Site(folder, zone), reachable));
        List<VolumeSummary> volumes = nodes.isEmpty() ? List.of() : volumes(problems);
        List<String> isolation = nodes.isEmpty() ? List.of() : isolation(zone, problems);
        List<Check> checks = runs ? checks(new Site(folder, zone), problems) : List.of();
        return new ZoneStatus(
                zone.name(),
                problems.isEmpty(),
                folder.root().toString(),
                zone.apiUrl(),
                zone.httpsPort(),
                zone.httpPort(),
                memoryOfAll(),
                certificatesExpire().map(Instant::toString).orElse(""),
                withShares(components),
                nodes,
                problems,
                volumes,
                isolation,
                checks);
    }

    private static List<Check> checks(Site site, List<String> problems) throws IOException {
        try (MachineObserver observer = new MachineObserver(StatusSource.TIMEOUT)) {
            HealthReport report = observer.localZone(site);
            problems.addAll(report.problems());
            return report.checks();
        }
    }

    /** The host sees the processes of its machines, so it can name a suspended one even while the API hangs. */
    private List<Check> checks(List<NamespaceMachine> machines, List<String> problems) throws IOException {
        List<Check> checks = new ArrayList<>();
        for (NamespaceMachine machine : machines) {
            if (Files.isReadable(folder.nodes()) && machine.hasPower()) {
                Probes probes = new Probes("statemesh dev node exec " + machine.name() + " -- statemesh host logs");
                new ServiceProcesses(machine.services().root(), Optional.empty())
                        .pids()
                        .forEach((name, pid) -> probes.component(name, pid, false, Optional::empty));
                checks.addAll(probes.await(machine.name(), PATIENCE));
            }
        }
        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.kubeconfig()), PATIENCE)) {
            checks.addAll(new ZoneObserver(api).report().checks());
        } catch (StateMeshException e) {
            checks.add(Check.failing("api", "", e.sentence(), "Run 'statemesh up'."));
        }
        HealthReport report = HealthReport.of("", checks);
        problems.addAll(report.problems());
        return report.checks();
    }

    /** Only root can read the machines' disks, so other users see the nodes and the volumes without the components. */
    private ZoneStatus lookAtMachines(ZoneRecord zone, List<String> problems) throws IOException {
        List<NamespaceMachine> machines = NamespaceMachine.all(folder, zone);
        List<ComponentStatus> components = new ArrayList<>();
        boolean runs = Underlay.existing(folder).isPresent() && Files.exists(folder.kubeconfig());
        if (!runs) {
            problems.add("the zone is stopped or incomplete: statemesh up");
        } else if (Files.isReadable(folder.nodes())) {
            for (NamespaceMachine machine : machines) {
                components.addAll(services(machine, problems));
            }
        }
        List<NodeStatus> nodes = runs ? nodes(zone, problems) : List.of();
        List<VolumeSummary> volumes = nodes.isEmpty() ? List.of() : volumes(problems);
        List<Check> checks = runs ? checks(machines, problems) : List.of();
        return new ZoneStatus(
                zone.name(),
                problems.isEmpty(),
                folder.root().toString(),
                "https://" + machines.getFirst().node().address() + ":" + zone.apiPort(),
                zone.httpsPort(),
                zone.httpPort(),
                memoryOfAll(),
                "",
                withShares(components),
                nodes,
                problems,
                volumes,
                List.of(),
                checks);
    }

    private static List<ComponentStatus> services(NamespaceMachine machine, List<String> problems) throws IOException {
        boolean off = !machine.hasPower();
        if (off) {
            problems.add(machine.name() + " was powered off: statemesh dev node start " + machine.name());
        }
        List<ComponentStatus> all = new ArrayList<>();
        for (Service service : SharedServices.installedIn(machine.services().root())) {
            String name = machine.name() + "/" + service.name();
            ComponentStatus status = ComponentRecord.read(machine.services(), service.name())
                    .map(record -> describe(name, record, off))
                    .orElseGet(() -> stopped(name));

            all.add(status);
        }
        return all;
    }

    private List<String> isolation(ZoneRecord zone, List<String> problems) {
        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.kubeconfig()), PATIENCE)) {
            return IsolationReport.warnings(api, zone.nodeNames());
        } catch (StateMeshException e) {
            problems.add("isolation: " + e.sentence());
            return List.of();
        }
    }

    private List<VolumeSummary> volumes(List<String> problems) {
        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.kubeconfig()), PATIENCE)) {
            return ProjectVolumes.ofAllProjects(api).stream()
                    .filter(volume -> !volume.isDeleted())
                    .map(VolumeSummary::of)
                    .toList();
        } catch (StateMeshException e) {
            problems.add("volumes: " + e.sentence());
            return List.of();
        }
    }

    private List<ComponentStatus> components(ZoneRecord zone, List<String> problems) throws IOException {
        List<ComponentStatus> all = new ArrayList<>(List.of(component(SupervisorProcess.NAME, problems)));
        for (Component component : Programs.components(new Site(folder, zone))) {
            if (!folder.isAsleep(component.name())) {
                all.add(component(component.name(), problems));
            }
        }
        if (all.stream().allMatch(one -> one.state().equals("stopped"))) {
            problems.clear();
            problems.add("the zone is stopped: statemesh up");
        }
        return all;
    }

    private ComponentStatus component(String name, List<String> problems) throws IOException {
        Optional<ComponentRecord> known = ComponentRecord.read(folder, name);
        if (known.isEmpty()) {
            problems.add(name + " does not run: statemesh up");
            return stopped(name);
        }
        boolean off = Files.exists(folder.powerOff(name));
        ComponentStatus status = describe(name, known.get(), off);
        if (status.pid() == 0) {
            problems.add(
                    off
                            ? name + " was powered off: statemesh dev node start NODE"
                            : notRunning(name, status.lastExit()));
        }
        return status;
    }

    /** Components of one process get equal shares of its memory and CPU time, so that the rows add up. */
    private static List<ComponentStatus> withShares(List<ComponentStatus> components) {
        return components.stream()
                .map(one -> {
                    long sharing = components.stream()
                            .filter(other -> other.pid() == one.pid())
                            .count();
                    return new ComponentStatus(
                            one.name(),
                            one.state(),
                            one.pid(),
                            one.since(),
                            one.restarts(),
                            one.memoryBytes() / sharing,
                            one.cpuMillis() / sharing,
                            one.lastExit());
                })
                .toList();
    }

    private static ComponentStatus stopped(String name) {
        return new ComponentStatus(name, "stopped", 0, "", 0, 0, 0, null);
    }

    private static ComponentStatus describe(String name, ComponentRecord record, boolean off) {
        boolean alive = record.isAlive();
        String lastExit = record.exit().map(ComponentRecord.Exit::reason).orElse(null);
        return new ComponentStatus(
                name,
                alive ? "running" : off ? "off" : "waiting",
                alive ? record.pid() : 0,
                record.since(),
                record.restarts(),
                alive ? ProcessTable.proportionalMemoryBytes(record.pid()).orElse(0) : 0,
                alive ? ProcessTable.cpuTicks(record.pid()).orElse(0) * MILLIS_PER_TICK : 0,
                lastExit);
    }

    private static String notRunning(String name, @Nullable String lastExit) {
        return name + " does not run"
                + (lastExit == null ? "" : " (" + lastExit + ")")
                + (name.equals(SupervisorProcess.NAME)
                        ? ", so nothing is restarted: statemesh up"
                        : ": statemesh logs " + name);
    }

    private List<NodeStatus> nodes(ZoneRecord zone, List<String> problems) throws IOException {
        List<NodeStatus> nodes = new ArrayList<>();
        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.kubeconfig()), PATIENCE)) {
            Optional<String> master = MasterProgram.missing(api);
            if (master.isPresent()) {
                problems.add(master.get());
                return nodes;
            }
            // Enrolled machines can leave, and join again under another name.
            List<String> names = Engine.of(folder) == Engine.KUBERNETES
                    ? api.list(ApiPaths.nodes()).stream()
                            .map(node -> node.at("/metadata/name").asText())
                            .toList()
                    : zone.nodeNames();
            if (names.isEmpty()) {
                problems.add("the zone has no nodes: statemesh up");
            }
            for (String name : names) {
                Optional<String> missing = AgentProgram.missing(api, name);
                missing.ifPresent(problems::add);
                nodes.add(new NodeStatus(name, missing.isEmpty(), missing.orElse("")));
            }
        }
        return nodes;
    }

    private long memoryOfAll() throws IOException {
        return Leftovers.processes(folder).stream()
                .map(ProcessIdentity::pid)
                .mapToLong(pid -> ProcessTable.proportionalMemoryBytes(pid).orElse(0))
                .sum();
    }

    private Optional<Instant> certificatesExpire() throws IOException {
        if (!Files.isReadable(folder.pki())) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(folder.pki())) {
            return files.filter(file -> file.toString().endsWith(".crt"))
                    .map(PemFiles::readCertificates)
                    .flatMap(List::stream)
                    .map(X509Certificate::getNotAfter)
                    .map(date -> date.toInstant())
                    .min(Comparator.naturalOrder());
        }
    }
}
