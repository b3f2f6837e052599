// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.SettingsFile;
import net.statemesh.join.EnrollmentErrors;

/**
 * The operator's choices for an enrolled machine. They are stored, so that repeating the join without an option does not lift a restriction.
 *
 * @param cgroupRoot the parent of the pods' cgroups; empty for the default
 * @param binaries the folder with the upstream executables; empty to download them
 * @param network options of the network service, by their names
 * @param operator the values of {@link OperatorSettings}
 */
public record NodeSettings(
        String cgroupRoot, String binaries, Map<String, String> network, Map<String, String> operator) {
    private static final Path FILE = Places.NODE.resolve(OperatorSettings.FILE);

    /** The fields that every release has stored. */
    record Required(String cgroupRoot, String binaries, Map<String, String> network) {}

    public NodeSettings(String cgroupRoot, String binaries, Map<String, String> network) {
        this(cgroupRoot, binaries, network, Map.of());
    }

    public NodeSettings {
        if (!cgroupRoot.matches("(/\\w[-\\w.]*)*")) {
            throw EnrollmentErrors.invalid("--cgroup-root", cgroupRoot, "the absolute name of a cgroup, such as /pods");
        }
        network = Collections.unmodifiableMap(new TreeMap<>(network));
        OperatorSettings _ = new OperatorSettings(operator);
        operator = Collections.unmodifiableMap(new TreeMap<>(operator));
    }

    /** Returns the stored choices, overridden by these. */
    NodeSettings overStored() throws IOException {
        return over(FILE);
    }

    NodeSettings over(Path file) throws IOException {
        // A pause, an upgrade or a repeated join must not replace lost limits with none.
        boolean setsLimits = operator.keySet().stream().anyMatch(key -> !key.equals(OperatorSettings.PAUSED_UNTIL));
        Optional<SettingsFile> stored =
                setsLimits && SettingsFile.isLost(file) ? Optional.empty() : SettingsFile.readForCommand(file);
        Required before = NodeRecords.read(stored.map(SettingsFile::path).orElse(file), Required.class)
                .orElse(new Required(cgroupRoot, binaries, network));
        Map<String, String> options = new TreeMap<>(before.network);
        options.putAll(network);
        options.values().removeIf(String::isEmpty);
        return new NodeSettings(
                cgroupRoot.isEmpty() ? before.cgroupRoot : cgroupRoot,
                binaries.isEmpty() && Files.isDirectory(Path.of(before.binaries)) ? before.binaries : binaries,
                options,
                stored.map(SettingsFile::settings)
                        .orElse(OperatorSettings.NONE)
                        .with(operator)
                        .values());
    }

    void store() {
        store(FILE);
    }

    void store(Path file) {
        NodeRecords.write(file, this);
        NodeRecords.write(SettingsFile.backupOf(file), this);
    }
}
