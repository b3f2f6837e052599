// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import net.statemesh.client.TowerRegistry;
import net.statemesh.cluster.service.Priority;
import net.statemesh.cluster.service.Service;
import net.statemesh.contracts.TowerRules;
import net.statemesh.launcher.host.Host;

/** The Tower Service of an enrolled machine. */
record HostTower(NodeServices services, List<String> rpc) implements TowerUnit {
    private static final String NAME = "tower";

    @Override
    public void runWith(Map<Path, String> files, BiConsumer<Path, String> write) throws IOException {
        files.forEach(write);
        Service tower = Host.product(NAME, "Tower Service", NAME, "--config", Places.TOWER_CONFIG.toString())
                .reading(Places.TOWER_CONFIG)
                .withUnitSettings(
                        "User=" + TowerKeys.USER,
                        "StateDirectory=statemesh/tower",
                        "StateDirectoryMode=0700",
                        "UMask=0077");
        // A long proof occupies a core, and must yield to customers. A short one has a short slot, which it must not
        // miss.
        services.start(
                new TowerRegistry(rpc).now().towers().rules().squarings() <= TowerRules.MAX_SHORT_PROOF_SQUARINGS
                        ? tower.withPriority(Priority.LIVENESS)
                        : tower.withUnitSettings("Slice=statemesh_background.slice"));
    }

    @Override
    public void stop() {
        services.remove(NAME);
    }

    @Override
    public void requireAlive() {
        services.requireAlive(NAME);
    }

    @Override
    public String service() {
        return "the service " + NAME;
    }

    @Override
    public String logCommand() {
        return NodeServices.logCommand(NAME);
    }
}
