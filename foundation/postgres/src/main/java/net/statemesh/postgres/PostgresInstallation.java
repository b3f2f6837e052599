// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.api.error.StateMeshException;

/** Finds the executables of the distribution's packages, which keep each major version in a folder of its own. */
public final class PostgresInstallation {
    private static final Path ROOT = Path.of("/usr/lib/postgresql");
    private static final int OLDEST = 14;
    private static final int NEWEST = 30;

    private PostgresInstallation() {}

    /** Returns the folders that may hold a supported version, newest first. */
    public static List<Path> folders() {
        return IntStream.rangeClosed(OLDEST, NEWEST)
                .mapToObj(major -> ROOT.resolve(major + "/bin"))
                .toList()
                .reversed();
    }

    /** Returns the executables of the major version that wrote a data folder, or the newest ones for a new folder. */
    static Path forData(Path data) throws IOException {
        if (Files.notExists(data)) {
            return folders().stream()
                    .filter(PostgresInstallation::hasServer)
                    .findFirst()
                    .orElseThrow(() -> new StateMeshException(
                            PostgresErrors.NOT_INSTALLED,
                            "PostgreSQL " + OLDEST + " or later is not installed.",
                            "apt-get install postgresql"));
        }
        int major = majorOf(data);
        Path folder = ROOT.resolve(major + "/bin");
        if (!hasServer(folder)) {
            throw new StateMeshException(
                    PostgresErrors.NOT_INSTALLED,
                    "PostgreSQL " + major + " wrote " + data + ", but that version is no longer installed.",
                    List.of("nothing was changed"),
                    List.of(
                            "apt-get install postgresql-" + major,
                            "or move that folder away, and the installed version starts from the last backup"));
        }
        return folder;
    }

    /** Returns the executables for a replica, which must have the major version of its primary. */
    static Path ofMajor(int major) {
        Path folder = ROOT.resolve(major + "/bin");
        if (!hasServer(folder)) {
            throw new StateMeshException(
                    PostgresErrors.NOT_INSTALLED,
                    "The replicated database needs PostgreSQL " + major + ", which is not installed.",
                    "apt-get install postgresql-" + major);
        }
        return folder;
    }

    static int majorOf(Path data) throws IOException {
        return Integer.parseInt(Files.readString(data.resolve("PG_VERSION")).strip());
    }

    private static boolean hasServer(Path folder) {
        return Files.isExecutable(folder.resolve("postgres"));
    }
}
