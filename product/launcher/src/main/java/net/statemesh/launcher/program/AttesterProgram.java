// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.util.Optional;
import net.statemesh.bridge.service.AttesterConfig;
import net.statemesh.bridge.service.AttesterProcess;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ChainRecord.ValidatorRecord;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.gossip.NodeKey;

/** An attester, relayer or watcher of a bridge. Its systemd unit starts it. */
final class AttesterProgram implements Program {
    @Override
    public String name() {
        return "attester";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(options -> {
            try (RoleLife life = new RoleLife(); AttesterProcess _ = AttesterProcess.start(AttesterConfig.read(options.file("--config")))) {
                life.untilSignalled();
            }
        }));
    }
}
