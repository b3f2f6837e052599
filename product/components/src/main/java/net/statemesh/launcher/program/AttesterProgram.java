// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.util.Optional;
import net.statemesh.bridge.service.AttesterConfig;
import net.statemesh.bridge.service.AttesterProcess;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;

/** An attester, relayer or watcher of a bridge. Its systemd unit starts it. */
final class AttesterProgram implements Program {
    @Override
    public String name() {
        return "attester";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(options -> {
            try (RoleLife life = new RoleLife();
                    AttesterProcess _ = AttesterProcess.start(AttesterConfig.read(options.file("--config")))) {
                life.untilSignalled();
            }
        }));
    }
}
