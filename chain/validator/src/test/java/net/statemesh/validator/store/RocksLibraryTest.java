// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RocksLibraryTest {
    @Test
    void processThatIsKilledLeavesNoLibraryBehind() throws IOException {
        RocksLibrary.load();

        assertThat(Files.readAllLines(Path.of("/proc/self/maps")))
                .filteredOn(line -> line.contains("librocksdbjni"))
                .isNotEmpty()
                .allMatch(line -> line.endsWith("(deleted)"));
    }
}
