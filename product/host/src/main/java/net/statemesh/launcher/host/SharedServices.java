// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.cluster.Sha256;
import net.statemesh.cluster.service.InstalledServices;
import net.statemesh.cluster.service.Priority;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.ServiceState;
import net.statemesh.cluster.service.Services;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.shared.StopMarker;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.machine.AtomicFile;
import org.jspecify.annotations.Nullable;

/**
 * Presents the components of {@linkplain SharedProcess shared processes} as services, beside those that have their own process. The service
 * manager below it sees each shared process as one service, and the names of its components as aliases.
 */
public final class SharedServices implements Services {
    /** By then, the shared process has stopped the component or has exited. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(40);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Services processes;
    private final Path root;
    private final InstalledServices components;

    /** @param root the state folder of {@code processes} */
    SharedServices(Services processes, Path root) {
        this.processes = processes;
        this.root = root;
        this.components = new InstalledServices(root.resolve("shared"));
    }

    /** Returns the services in a state folder, where the components of a shared process take its place. */
    public static List<Service> installedIn(Path root) throws IOException {
        List<Service> shared = new InstalledServices(root.resolve("shared")).all();
        Map<String, Service> all = new LinkedHashMap<>();
        for (Service service : new InstalledServices(root).all()) {
            SharedProcess.named(service.name())
                    .map(process -> shared.stream().filter(process::runs))
                    .orElse(Stream.of(service))
                    .forEach(each -> all.put(each.name(), each));
        }
        // After an interrupted upgrade, their process may not be installed yet.
        shared.forEach(component -> all.put(component.name(), component));
        return List.copyOf(all.values());
    }

    @Override
    public List<Service> installed() throws IOException {
        return installedIn(root);
    }

    @Override
    public void start(List<Service> services) throws IOException {
        Files.createDirectories(root.resolve("shared"), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        List<Service> shared = services.stream()
                .filter(service -> SharedProcess.of(service).isPresent())
                .toList();
        components.put(shared);
        for (Service earlier : processes.installed()) {
            if (shared.stream().anyMatch(component -> component.name().equals(earlier.name()))) {
                processes.remove(earlier.name()); // Earlier releases gave it a process of its own.
            }
        }
        for (Service component : shared) {
            SharedProcess process = SharedProcess.of(component).orElseThrow();
            if (!process.isThisProcess()) {
                processes.alias(component.name(), process.role());
            }
        }
        Map<String, Service> started = new LinkedHashMap<>();
        for (Service service : services) {
            Optional<SharedProcess> process = SharedProcess.of(service);
            if (process.isEmpty()) {
                started.put(service.name(), service);
            } else if (!started.containsKey(process.get().role())) {
                started.put(process.get().role(), configure(process.get()));
            }
        }
        // A component that restarted its own process would not finish this call. The process exits by itself if its
        // definition has changed.
        Stream.of(SharedProcess.values())
                .filter(SharedProcess::isThisProcess)
                .forEach(own -> started.remove(own.role()));
        processes.start(List.copyOf(started.values()));
        for (Service component : shared) {
            SharedProcess process = SharedProcess.of(component).orElseThrow();
            Files.deleteIfExists(folder(process).powerOff(component.name()));
            awaitExit(process, component.name(), record -> !record.version().equals(version(component)));
        }
    }

    /** Writes the list of components that a shared process follows, and returns its service. */
    private Service configure(SharedProcess process) throws IOException {
        ZoneFolder folder = folder(process);
        for (Path each : List.of(folder.logs(), folder.run())) {
            Files.setPosixFilePermissions(Files.createDirectories(each), AtomicFile.PROGRAM);
        }
        Path config = root.resolve("shared").resolve(process.role() + ".json");
        Service service = Host.product(
                process.role(),
                "StateMesh " + process.role().replace('-', ' '),
                process.role(),
                "--config",
                config.toString(),
                "--name",
                process.role());
        service = switch (process) {
            // The wireguard-go processes of the mesh outlive a restart.
            case MACHINE ->
                service.withPriority(Priority.LIVENESS)
                        .withUnitSettings("KillMode=process", "OOMScoreAdjust=-999")
                        // The tower unpacks its native library there, and /tmp may forbid execution.
                        .withEnvironment("JDK_JAVA_OPTIONS", "\"-Djava.io.tmpdir=" + folder.run() + "\"");
            case CONTROL ->
                service.confinedTo(folder.root())
                        .withUnitSettings(componentsOf(process).stream()
                                .flatMap(component -> component.unitSettings().stream())
                                .filter(line -> line.startsWith("ReadWritePaths="))
                                .toArray(String[]::new));
        };
        JsonFile.write(
                config,
                new SupervisorConfig(
                        folder.root().toString(),
                        Stream.concat(
                                        Stream.of(spec(service)),
                                        componentsOf(process).stream()
                                                .map(component ->
                                                        spec(component).sharing(process.role())))
                                .toList()));
        return service;
    }

    private static ComponentSpec spec(Service service) {
        return new ComponentSpec(
                service.name(), Host.roleWords(service), Map.of(), List.of(), List.of(), version(service));
    }

    private static String version(Service service) {
        return Sha256.of(service.toString());
    }

    @Override
    public void stop(String name) throws IOException {
        SharedProcess process = processOf(name);
        if (process == null) {
            processes.stop(name);
            return;
        }
        StopMarker.setUntilBoot(folder(process), name);
        if (componentsOf(process).stream().allMatch(component -> StopMarker.isSet(folder(process), component.name()))) {
            processes.stop(process.role());
        }
        awaitExit(process, name, _ -> true);
    }

    @Override
    public void remove(String name) throws IOException {
        SharedProcess process = processOf(name);
        stop(name);
        processes.remove(name);
        if (process != null) {
            if (componentsOf(process).size() == 1) {
                processes.remove(process.role());
            }
            components.remove(name);
            configure(process);
        }
    }

    @Override
    public ServiceState state(String name) throws IOException {
        SharedProcess process = processOf(name);
        if (process == null) {
            return processes.state(name);
        }
        Optional<ComponentRecord> record = ComponentRecord.stored(folder(process), name);
        return new ServiceState(
                record.filter(ComponentRecord::isAlive).isPresent(),
                processes.state(process.role()).restarts()
                        + record.map(ComponentRecord::restarts).orElse(0));
    }

    /** While the process is not running, its own log follows that of the component, because the cause is there. */
    @Override
    public List<String> log(String name, int lines) throws IOException {
        SharedProcess process = processOf(name);
        if (process == null) {
            return processes.log(name, lines);
        }
        List<String> log =
                new ArrayList<>(SupervisedServices.tail(folder(process).log(name), lines));
        if (log.isEmpty() || !processes.state(process.role()).running()) {
            log.addAll(processes.log(process.role(), lines / 2));
        }
        return log.subList(Math.max(0, log.size() - lines), log.size());
    }

    private void awaitExit(SharedProcess process, String name, Predicate<ComponentRecord> isUnwanted)
            throws IOException {
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        while (ComponentRecord.stored(folder(process), name)
                .filter(ComponentRecord::isAlive)
                .filter(isUnwanted)
                .isPresent()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(name + " did not stop within " + STOP_TIMEOUT.toSeconds()
                        + " s; see 'statemesh host logs " + name + "'");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Under systemd, each process has its own records and logs, because a confined one must not be able to change those of another. */
    private ZoneFolder folder(SharedProcess process) {
        return new ZoneFolder(
                processes instanceof SupervisedServices
                        ? root
                        : root.resolve("shared").resolve(process.role()));
    }

    private List<Service> componentsOf(SharedProcess process) throws IOException {
        return components.all().stream().filter(process::runs).toList();
    }

    private @Nullable SharedProcess processOf(String name) throws IOException {
        return components.all().stream()
                .filter(component -> component.name().equals(name))
                .findFirst()
                .flatMap(SharedProcess::of)
                .orElse(null);
    }
}
