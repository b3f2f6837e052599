// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import net.statemesh.cluster.Sha256;
import net.statemesh.cluster.service.InstalledServices;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.ServiceState;
import net.statemesh.cluster.service.Services;
import net.statemesh.launcher.cgroup.PriorityCgroup;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.process.Termination;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.launcher.supervisor.SupervisorProcess;
import net.statemesh.machine.AtomicFile;

/** Runs services under StateMesh's supervisor, on a machine without systemd. After a reboot, {@code statemesh host start} starts them. */
final class SupervisedServices implements Services {
    private static final long GRACE_MILLIS = 10_000;
    /** The services would otherwise inherit the priority of the caller, which can be a shared process. */
    private static final String RESET_PRIORITY = "renice 0 -p $$ > /dev/null; exec \"$@\"";

    private final ZoneFolder folder;
    private final List<String> supervisorCommand;
    private final String searchPath;
    private final InstalledServices installed;
    private final SupervisorProcess supervisor;

    /** @param supervisorCommand starts the supervisor when {@code --config FILE} is appended */
    SupervisedServices(ZoneFolder folder, List<String> supervisorCommand, String searchPath) {
        this.folder = folder;
        this.supervisorCommand = supervisorCommand;
        this.searchPath = searchPath;
        this.installed = new InstalledServices(folder.root());
        this.supervisor = new SupervisorProcess(folder);
    }

    @Override
    public void start(List<Service> services) throws IOException {
        for (Path each : List.of(folder.logs(), folder.run())) {
            Files.setPosixFilePermissions(Files.createDirectories(each), AtomicFile.PROGRAM);
        }
        List<Service> before = installed.all();
        for (Service service : services) {
            if (!before.contains(service)) {
                supervisor.stop(); // it would start the old definition again
                terminate(service.name());
            }
            Files.deleteIfExists(folder.powerOff(service.name()));
        }
        installed.put(services);
        supervise();
    }

    @Override
    public void stop(String name) throws IOException {
        if (installed.has(name)) {
            PrivateFile.write(folder.powerOff(name), "");
            terminate(name);
            if (installed.all().stream().allMatch(service -> Files.exists(folder.powerOff(service.name())))) {
                supervisor.stop();
            }
        }
    }

    /** The supervisor keeps its configuration until the next start; the marker of {@link #stop} keeps it from running the service. */
    @Override
    public void remove(String name) throws IOException {
        stop(name);
        installed.remove(name);
    }

    @Override
    public List<Service> installed() throws IOException {
        return installed.all();
    }

    @Override
    public ServiceState state(String name) throws IOException {
        return ComponentRecord.read(folder, name)
                .map(record -> new ServiceState(record.isAlive(), record.restarts()))
                .orElse(new ServiceState(false, 0));
    }

    @Override
    public List<String> log(String name, int lines) {
        return tail(folder.log(name), lines);
    }

    static List<String> tail(Path log, int lines) {
        return Files.exists(log)
                ? Command.run(List.of("tail", "--lines=" + lines, log.toString()))
                        .lines()
                        .toList()
                : List.of();
    }

    private void terminate(String name) throws IOException {
        Optional<ComponentRecord> running = ComponentRecord.read(folder, name).filter(ComponentRecord::isAlive);
        if (running.isPresent() && !Termination.end(running.get().process(), GRACE_MILLIS)) {
            throw new IOException(name + " did not exit after SIGKILL");
        }
    }

    private void supervise() throws IOException {
        String marker = marker();
        List<String> preferred = installed.has("containerd") ? PriorityCgroup.ensure() : List.of();
        List<ComponentSpec> specs = installed.all().stream()
                .map(service -> spec(service, marker, service.niceness() < 0 ? preferred : List.of()))
                .toList();
        List<String> command = Stream.concat(
                        supervisorCommand.stream(),
                        Stream.of("--config", folder.supervisorConfig().toString()))
                .toList();
        supervisor.ensure(
                new SupervisorConfig(folder.root().toString(), specs),
                spec(
                        Service.of(SupervisorProcess.NAME, "", command).wrappedIn("sh", "-c", RESET_PRIORITY, "sh"),
                        marker,
                        List.of()),
                Clock.systemUTC());
    }

    /** Identifies this machine's processes. The path is not enough, because virtual machines share their paths and the process table. */
    private String marker() throws IOException {
        Path file = folder.run().resolve("machine-id");
        if (Files.notExists(file)) {
            PrivateFile.write(file, UUID.randomUUID().toString());
        }
        return folder.root() + "#" + Files.readString(file);
    }

    private ComponentSpec spec(Service service, String marker, List<String> cgroups) {
        Map<String, String> environment =
                new TreeMap<>(Map.of("PATH", searchPath, "HOME", folder.root().toString(), "LANG", "C.UTF-8"));
        environment.putAll(service.environment());
        environment.put(ComponentSpec.ZONE_VARIABLE, marker);
        return new ComponentSpec(
                service.name(), command(service), environment, cgroups, List.of(), Sha256.of(service.toString()));
    }

    /** Where the priority cannot be raised, nice(1) logs a warning and still runs the command. */
    private static List<String> command(Service service) {
        return service.niceness() == 0
                ? service.command()
                : Stream.concat(
                                Stream.of("nice", "-n", Integer.toString(service.niceness())),
                                service.command().stream())
                        .toList();
    }
}
