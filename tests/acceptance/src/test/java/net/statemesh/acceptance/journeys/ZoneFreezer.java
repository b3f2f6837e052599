// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.acceptance.Shell;

/** Suspends all processes of a local zone, so that another zone can use its CPU time. */
final class ZoneFreezer implements AutoCloseable {
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    private final Path file;

    ZoneFreezer(Path zoneFolder) {
        Path hierarchy = Files.exists(CGROUPS.resolve("cgroup.controllers")) ? CGROUPS : CGROUPS.resolve("unified");
        String group = "sm-" + Shell.json(zoneFolder.resolve("zone.json")).path("network");
        file = hierarchy.resolve(group).resolve("cgroup.freeze");
    }

    void freeze() {
        write("1");
    }

    /** Lets the zone run during the action. */
    void whileThawed(Runnable action) {
        write("0");
        action.run();
        freeze();
    }

    /** Thaws the zone, because frozen processes cannot shut down. */
    @Override
    public void close() {
        write("0");
    }

    private void write(String value) {
        try {
            Files.writeString(file, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
