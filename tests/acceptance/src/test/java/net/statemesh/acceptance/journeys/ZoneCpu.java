// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.acceptance.Shell;

/** Controls the CPU time of a local zone, for tests that have more machines than the host can run at full speed. */
final class ZoneCpu implements AutoCloseable {
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");
    private static final boolean IS_V2 = Files.exists(CGROUPS.resolve("cgroup.controllers"));

    private final String group;

    ZoneCpu(Path zoneFolder) {
        group = "sm-" + Shell.json(zoneFolder.resolve("zone.json")).path("network");
    }

    /** Suspends all processes of the zone. */
    void freeze() {
        write(freezeFile(), "1");
    }

    /** Lets the frozen zone run during the action. */
    void whileThawed(Runnable action) {
        thaw();
        action.run();
        freeze();
    }

    /** Sets a machine's weight. In {@code up --nodes=2}, a node has 100 and a control machine 300. */
    void setWeight(String machine, int weight) {
        Path folder = hierarchy("cpu").resolve(group).resolve(machine);
        if (IS_V2) {
            write(folder.resolve("cpu.weight"), Integer.toString(weight));
        } else {
            write(folder.resolve("cpu.shares"), Integer.toString(weight * 1024 / 100));
        }
    }

    /** Thaws the zone, because frozen processes cannot shut down. */
    @Override
    public void close() {
        thaw();
    }

    private void thaw() {
        write(freezeFile(), "0");
    }

    private Path freezeFile() {
        return hierarchy("unified").resolve(group).resolve("cgroup.freeze");
    }

    private static Path hierarchy(String nameInV1) {
        return IS_V2 ? CGROUPS : CGROUPS.resolve(nameInV1);
    }

    private static void write(Path file, String value) {
        try {
            Files.writeString(file, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
