// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import supranational.blst.P1;

class BlstLibraryTest {
    @Test
    void loadedLibraryWorksAndLeavesNoDirectory() throws IOException {
        BlstLibrary.load();

        assertThat(P1.generator().dbl().in_group()).isTrue();
        assertThat(Files.readAllLines(Path.of("/proc/self/maps")))
                .filteredOn(mapping -> mapping.contains("libblst.so"))
                .isNotEmpty()
                .allSatisfy(mapping -> assertThat(
                                Path.of(mapping.substring(mapping.indexOf('/'), mapping.lastIndexOf('/'))))
                        .doesNotExist());
    }
}
