// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.service;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.Executable;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.SystemProgram;

/** Runs services as generated systemd units, which also start at boot. */
public final class SystemdServices implements Services {
    private final InstalledServices installed;
    private final Path units;
    private final Executable executable;

    /** @param units the folder for unit files, usually {@code /etc/systemd/system} */
    public SystemdServices(Path stateFolder, Path units, Executable executable) {
        this.installed = new InstalledServices(stateFolder);
        this.units = units;
        this.executable = executable;
    }

    @Override
    public void start(List<Service> services) throws IOException {
        List<Service> before = installed.all();
        for (Service service : services) {
            AtomicFile.write(
                    units.resolve(UnitFile.name(service.name())),
                    UnitFile.text(service).getBytes(StandardCharsets.UTF_8),
                    AtomicFile.READABLE_BY_ALL);
        }
        run("systemctl", "daemon-reload");
        for (Service service : services) {
            String unit = UnitFile.name(service.name());
            if (!installed.has(service.name())) {
                installed.put(List.of(service)); // so that a unit whose first start fails can be removed
            }
            run("systemctl", "enable", "--no-reload", unit);
            run("systemctl", before.contains(service) ? "start" : "restart", unit);
            // A change is recorded last, so that an interrupted call restarts the service again.
            installed.put(List.of(service));
        }
    }

    @Override
    public void stop(String name) throws IOException {
        if (hasUnit(name)) {
            run("systemctl", "stop", UnitFile.name(name));
        }
    }

    @Override
    public void remove(String name) throws IOException {
        if (hasUnit(name)) {
            run("systemctl", "disable", "--now", UnitFile.name(name));
            Files.delete(units.resolve(UnitFile.name(name)));
            run("systemctl", "daemon-reload");
        } else if (isAlias(name)) {
            Files.delete(units.resolve(UnitFile.name(name)));
            run("systemctl", "daemon-reload");
        }
        installed.remove(name);
    }

    /**
     * If a loaded unit becomes an alias, the next reload overwrites the service's state with that unit's, and systemd
     * loses track of the running process (systemd issue 38817). A unit stays loaded while it is enabled, has failed, or
     * has left processes such as wireguard-go.
     */
    @Override
    public void alias(String name, String service) throws IOException {
        String unit = UnitFile.name(name);
        if (Files.exists(units.resolve(unit), LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (isLoaded(unit)) {
            executable.run(List.of("systemctl", "disable", "--now", unit)); // It fails if the package has no such unit.
            if (isLoaded(unit)) {
                stop(service);
            }
        }
        Files.createSymbolicLink(units.resolve(unit), Path.of(UnitFile.name(service)));
    }

    private boolean isLoaded(String unit) throws IOException {
        return !run("systemctl", "list-units", "--all", "--no-legend", unit).isEmpty();
    }

    /** A unit that the administrator has masked is a link too. */
    private boolean isAlias(String name) throws IOException {
        Path unit = units.resolve(UnitFile.name(name));
        return Files.isSymbolicLink(unit)
                && Files.readSymbolicLink(unit).toString().endsWith(".service");
    }

    private boolean hasUnit(String name) throws IOException {
        return installed.has(name) && Files.exists(units.resolve(UnitFile.name(name)));
    }

    @Override
    public List<Service> installed() throws IOException {
        return installed.all();
    }

    @Override
    public ServiceState state(String name) throws IOException {
        List<String> properties = run("systemctl", "show", "--property=SubState,NRestarts", UnitFile.name(name));
        return new ServiceState(
                properties.contains("SubState=running"),
                properties.stream()
                        .filter(line -> line.matches("NRestarts=\\d{1,9}"))
                        .mapToInt(line -> Integer.parseInt(line.substring(line.indexOf('=') + 1)))
                        .sum());
    }

    @Override
    public List<String> log(String name, int lines) throws IOException {
        return run("journalctl", "--unit=" + UnitFile.name(name), "--output=cat", "--lines=" + lines);
    }

    private List<String> run(String... command) throws IOException {
        SystemProgram.Result result = executable.run(List.of(command));
        if (!result.succeeded()) {
            throw new StateMeshException(
                    ClusterErrors.SERVICE_FAILS,
                    "'" + String.join(" ", command) + "' failed.",
                    result.errors().lines().toList(),
                    List.of("statemesh host status", "then run the same command again"));
        }
        return result.output().lines().toList();
    }
}
