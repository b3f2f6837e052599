// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import net.statemesh.launcher.program.Placement;
import net.statemesh.launcher.program.Programs;

/**
 * The Tower Service of an enrolled machine.
 *
 * @param node empty if the service is only to be stopped
 */
record HostTower(NodeServices services, Optional<Placement.EnrolledNode> node) implements TowerUnit {
    private static final String NAME = "tower";

    @Override
    public void runWith(Map<Path, String> files, BiConsumer<Path, String> write) throws IOException {
        files.forEach(write);
        services.start(Programs.configure(node.orElseThrow(), true));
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
