// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.cgroup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Logger;

/** Takes the place of {@code statemesh.slice} on a node without systemd. A nice value has no effect on pods, which are in another cgroup. */
public final class PriorityCgroup {
    private static final Logger LOG = Logger.getLogger(PriorityCgroup.class.getName());
    private static final int WEIGHT = 1_000;
    private static final int SHARES = WEIGHT * 1024 / 100;

    private PriorityCgroup() {}

    /** Creates the cgroup, and returns the files with which a process joins it. A local zone's machine has its own weights, and gets none. */
    public static List<String> ensure() {
        try {
            return ensure(Path.of("/sys/fs/cgroup"), Files.readAllLines(Path.of("/proc/self/cgroup")));
        } catch (IOException e) {
            LOG.warning("The node's services get no larger CPU share than its pods: " + e);
            return List.of();
        }
    }

    static List<String> ensure(Path mount, List<String> ownCgroups) throws IOException {
        if (ownCgroups.stream().anyMatch(line -> line.matches(".*:/sm-\\d+/.*"))) {
            return List.of();
        }
        boolean unified = Files.exists(mount.resolve("cgroup.controllers"));
        // A container's root cgroup has a type, and this write would make it threaded while it has processes.
        if (unified && Files.notExists(mount.resolve("cgroup.type"))) {
            Files.writeString(mount.resolve("cgroup.subtree_control"), "+cpu");
        }
        Path hierarchy = unified ? mount : mount.resolve("cpu").toRealPath();
        Path group = Files.createDirectories(hierarchy.resolve("statemesh"));
        Files.writeString(
                group.resolve(unified ? "cpu.weight" : "cpu.shares"), Integer.toString(unified ? WEIGHT : SHARES));
        return List.of(group.resolve("cgroup.procs").toString());
    }
}
