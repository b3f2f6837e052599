// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CapabilityTest {
    @Test
    void everyRowOfTheReadmesStatusTableHasExactlyOneJourney() throws IOException {
        List<String> rows = Files.readAllLines(Journey.ROOT.resolve("README.md")).stream()
                .dropWhile(line -> !line.startsWith("| Capability |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.split("\\|", -1)[1].strip().replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1"))
                .toList();

        assertThat(Capability.values()).extracting(Capability::title).containsExactlyInAnyOrderElementsOf(rows);
    }

    @Test
    void aFullRunHasEveryJourney() {
        assertThat(Stream.of(Engine.values()).flatMap(engine -> Capability.select("", engine).stream()))
                .containsAll(List.of(Capability.values()));
    }

    @Test
    void someChangeMakesContinuousIntegrationPerformEachJourney() throws IOException {
        Stream<String> named = Files.readAllLines(Journey.ROOT.resolve(".ci/journeys.txt")).stream()
                .filter(line -> !line.startsWith("#") && !line.startsWith("tests/"))
                .flatMap(line -> Stream.of(line.split(" +", -1)).skip(1))
                .filter(word -> !List.of("-", "all").contains(word));

        assertThat(named)
                .hasSameElementsAs(
                        Stream.of(Capability.values()).map(Capability::id).toList());
    }

    @Test
    void theManualNamesEveryJourney() throws IOException {
        assertThat(Files.readString(Journey.ROOT.resolve("docs/reference/support-matrix.md")))
                .contains(Stream.of(Capability.values())
                        .map(capability -> "`" + capability.id() + "`")
                        .toList());
    }

    @Test
    void anUnknownNameIsRefusedWithTheAcceptedOnes() {
        assertThat(Capability.select("files,mesh", Engine.EMBEDDED)).containsExactly(Capability.FILES);
        assertThatThrownBy(() -> Capability.select("volume", Engine.EMBEDDED))
                .hasMessageContainingAll("'volume'", "volumes, console");
    }
}
