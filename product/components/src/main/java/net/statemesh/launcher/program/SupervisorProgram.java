// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.Supervisor;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.launcher.supervisor.SupervisorProcess;

/** Keeps the other processes running. */
final class SupervisorProgram implements Program {
    @Override
    public String name() {
        return SupervisorProcess.NAME;
    }

    @Override
    public Map<String, URI> metrics(Site site) {
        return Map.of(name(), URI.create("http://127.0.0.1:" + site.supervisorStatusPort() + "/metrics"));
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(SupervisorProgram::run));
    }

    /** Where it answers {@code /metrics}. */
    private static InetSocketAddress address(ZoneFolder folder) throws IOException {
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), Site.in(folder).supervisorStatusPort());
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        SupervisorConfig config =
                JsonFile.read(options.file("--config"), SupervisorConfig.class).orElseThrow();
        ZoneFolder folder = new ZoneFolder(Path.of(config.folder()));
        Clock clock = Clock.systemUTC();
        try (RoleLife life = new RoleLife();
                Supervisor supervisor = new Supervisor(folder, clock)) {
            supervisor.start(config, new Renewal(folder, clock)::run);
            try (Daemon _ = StorageRenewal.start(folder, clock);
                    Metrics metrics = new Metrics(supervisor.figures());
                    StatusPages _ = StatusPages.start(address(folder), Map.of(Metrics.PATH, metrics::page))) {
                life.untilSignalled();
            }
        }
    }
}
