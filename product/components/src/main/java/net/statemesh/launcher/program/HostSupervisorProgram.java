// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.Supervisor;
import net.statemesh.launcher.supervisor.SupervisorConfig;

/** Keeps the services of a control machine or a node running where there is no systemd. */
final class HostSupervisorProgram implements Program {
    @Override
    public String name() {
        return Host.SUPERVISOR_ROLE;
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(HostSupervisorProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        SupervisorConfig config =
                JsonFile.read(options.file("--config"), SupervisorConfig.class).orElseThrow();
        try (RoleLife life = new RoleLife();
                Supervisor supervisor = new Supervisor(new ZoneFolder(Path.of(config.folder())), Clock.systemUTC())) {
            supervisor.start(config, () -> {});
            life.untilSignalled();
        }
    }
}
