// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.join.EnrollmentErrors;

/**
 * The operator's choices for an enrolled machine. They are stored, so that repeating the join without an option does not lift a restriction.
 *
 * @param cgroupRoot the parent of the pods' cgroups; empty for the default
 * @param binaries the folder with the upstream executables; empty to download them
 * @param network options of the network service, by their names
 */
public record NodeSettings(String cgroupRoot, String binaries, Map<String, String> network) {
    private static final Path FILE = Places.NODE.resolve("settings.json");

    public NodeSettings {
        if (!cgroupRoot.matches("(/\\w[-\\w.]*)*")) {
            throw EnrollmentErrors.invalid("--cgroup-root", cgroupRoot, "the absolute name of a cgroup, such as /pods");
        }
        network = Collections.unmodifiableMap(new TreeMap<>(network));
    }

    /** Returns the stored choices, overridden by these. */
    NodeSettings overStored() throws IOException {
        NodeSettings before = NodeRecords.read(FILE, NodeSettings.class).orElse(this);
        Map<String, String> options = new TreeMap<>(before.network);
        options.putAll(network);
        options.values().removeIf(String::isEmpty);
        return new NodeSettings(
                cgroupRoot.isEmpty() ? before.cgroupRoot : cgroupRoot,
                binaries.isEmpty() && Files.isDirectory(Path.of(before.binaries)) ? before.binaries : binaries,
                options);
    }

    void store() {
        NodeRecords.write(FILE, this);
    }
}
