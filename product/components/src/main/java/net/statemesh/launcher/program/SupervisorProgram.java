// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.launcher.supervisor.Supervisor;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.launcher.supervisor.SupervisorProcess;
import net.statemesh.machine.Parts;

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

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        SupervisorConfig config =
                JsonFile.read(options.file("--config"), SupervisorConfig.class).orElseThrow();
        ZoneFolder folder = new ZoneFolder(Path.of(config.folder()));
        Clock clock = Clock.systemUTC();
        try (RoleLife life = new RoleLife();
                Supervisor supervisor = new Supervisor(folder, clock)) {
            supervisor.start(config, new Renewal(folder, clock)::run);
            try (Daemon _ = StorageRenewal.start(folder, clock);
                    Parts _ = RolePages.serve(
                            RolePages.onLoopback(Site.in(folder).supervisorStatusPort()),
                            Map.of(),
                            supervisor.figures())) {
                life.untilSignalled();
            }
        }
    }
}
