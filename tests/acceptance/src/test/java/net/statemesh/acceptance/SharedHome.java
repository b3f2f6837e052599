// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The home folder of a zone that consecutive classes of {@code ./build verify} share. Each class runs in its own JVM. The first one starts
 * the zone, and the last one removes it.
 *
 * @param isKept whether another class uses the zone after this one
 */
record SharedHome(Path path, boolean isKept) {
    /** Returns nothing unless {@code tests/suites.txt} gives the running class a shared zone. */
    static Optional<SharedHome> ofThisRun() {
        return Optional.ofNullable(System.getProperty("statemesh.shared.home"))
                .map(path -> new SharedHome(Path.of(path), Boolean.getBoolean("statemesh.shared.keep")));
    }

    /** Returns the pids of the processes that earlier classes have ended on purpose. */
    List<Long> expectedExits() {
        try {
            return Files.exists(exits())
                    ? Files.readAllLines(exits()).stream().map(Long::valueOf).toList()
                    : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void saveExpectedExits(Set<Long> pids) throws IOException {
        Files.write(exits(), pids.stream().map(String::valueOf).toList());
    }

    private Path exits() {
        return path.resolve("expected-exits");
    }
}
