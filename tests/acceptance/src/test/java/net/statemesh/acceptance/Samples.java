// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What people bring: the charts, manifests, compose files and repositories of {@code tests/acceptance/samples}. */
@Timeout(900)
abstract class Samples<Z extends Zone> extends ZoneSubjects<Z> {
    private static final Path FOLDER =
            Path.of(System.getProperty("statemesh.root", "."), "tests", "acceptance", "samples");

    /** One with volumes. */
    abstract Z startEmpty();

    @Override
    final Z start() {
        Z zone = startEmpty();
        try {
            run(zone, "prepare");
            return zone;
        } catch (AssertionError e) {
            zone.close();
            throw e;
        }
    }

    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".sh"))
                    .map(name -> name.replace(".sh", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    @Execution(CONCURRENT)
    void sampleDoesWhatItIsFor(String name) {
        run(zone(), name);
    }

    static void run(Zone zone, String name) {
        zone.shell()
                .with("ADMINISTRATOR_DATA", zone.admin().folder().toString())
                .with("CHARTS_DATA", zone.chartInstaller().folder().toString())
                .with("OWNER", Zone.OWNER)
                .with(
                        "XDG_CACHE_HOME",
                        Path.of(System.getProperty("user.home"), ".cache").toString())
                .run(FOLDER.resolve("run").toString(), name)
                .succeeded();
    }
}
