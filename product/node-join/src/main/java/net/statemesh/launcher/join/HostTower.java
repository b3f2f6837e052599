// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.program.Placement;
import net.statemesh.launcher.program.Programs;
import net.statemesh.tower.TowerConfig;

/** The Tower Service of an enrolled machine. */
record HostTower(NodeServices services, Placement.EnrolledNode node) {
    static final String NAME = "tower";

    void runWith(TowerConfig config) throws IOException {
        PrivateFile.publish(Places.TOWER_CONFIG, config.toJson() + "\n");
        services.start(Programs.configure(node, true));
    }

    void stop() {
        services.remove(NAME);
    }

    void requireAlive() {
        services.requireAlive(NAME);
    }

    String logCommand() {
        return NodeServices.logCommand(NAME);
    }
}
