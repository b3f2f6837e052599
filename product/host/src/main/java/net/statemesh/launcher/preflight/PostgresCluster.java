// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.launcher.process.Command;

/** The system-wide cluster that the package postgresql creates and starts. A zone runs its own server, and leaves existing clusters alone. */
final class PostgresCluster implements AutoCloseable {
    private static final Path SETTING = Path.of("/etc/postgresql-common/createcluster.d/statemesh.conf");

    private final boolean prevented;

    private PostgresCluster(boolean prevented) {
        this.prevented = prevented;
    }

    /** Until this is closed, the installation of {@code packages} creates no cluster. */
    static PostgresCluster prevented(List<String> packages) {
        boolean applies = packages.contains("postgresql");
        if (applies) {
            try {
                Files.createDirectories(SETTING.resolveSibling(""));
                Files.writeString(SETTING, "create_main_cluster = false\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new PostgresCluster(applies);
    }

    @Override
    public void close() {
        if (prevented) {
            Command.attempt(List.of("rm", "-f", SETTING.toString()));
        }
    }
}
