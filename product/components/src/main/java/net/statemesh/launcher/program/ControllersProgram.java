// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.ZoneSettings;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.Role;
import net.statemesh.zone.install.MasterPods;

/**
 * Controllers and scheduler outside the API server's process, over any conformant API server. Of all masters of a zone one leads; the
 * others stand by.
 */
public final class ControllersProgram implements Program {

    /** How one outside the cluster reaches the API server. */
    public static Path kubeconfig(ZoneFolder folder) {
        return folder.master().resolve("kubeconfig");
    }

    @Override
    public String name() {
        return "controllers";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of(),
                Set.of("--kubeconfig", "--heartbeats", "--members", "--status"),
                "[--kubeconfig FILE] [--heartbeats HOST:PORT [--members IMAGE]] [--status HOST:PORT]",
                MasterAssembly::alone));
    }

    @Override
    public List<HasMetadata> pods(ZoneSettings zone, String image) {
        return List.of(MasterPods.deployment(image));
    }
}
