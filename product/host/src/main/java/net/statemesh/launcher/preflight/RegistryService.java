// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import net.statemesh.launcher.process.Command;

/**
 * The services that the packages of the registry, Prometheus and Alertmanager start, which listen on all addresses without authentication. A zone does
 * not use them. A service that was installed earlier is left alone.
 */
final class RegistryService implements AutoCloseable {
    private static final Set<String> PACKAGES = Set.of("docker-registry", "prometheus", "prometheus-alertmanager");
    private static final Path SYSTEMD = Path.of("/run/systemd/system");

    private final List<String> masked;

    private RegistryService(List<String> masked) {
        this.masked = masked;
    }

    /** Until this is closed, the installation of {@code packages} does not start the service; afterwards it is switched off. */
    static RegistryService keptOff(List<String> packages) {
        return new RegistryService(packages.stream()
                .filter(name -> PACKAGES.contains(name) && Files.isDirectory(SYSTEMD))
                .map(name -> name + ".service")
                .filter(unit ->
                        Command.attempt(List.of("systemctl", "mask", unit)).succeeded())
                .toList());
    }

    @Override
    public void close() {
        for (String unit : masked) {
            Command.attempt(List.of("systemctl", "unmask", unit));
            Command.attempt(List.of("systemctl", "disable", unit));
        }
    }
}
