// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ImageVolumesTest {
    @Test
    void onlyPathsThatNoMountCoversAreReported() {
        assertThat(ImageVolumes.warnings(
                        List.of("/data/", "/data/db", "/database", "/tmp", "/var/run/app"), List.of("/data")))
                .singleElement()
                .asString()
                .contains("VOLUME /database,");
    }

    @Test
    void aMountBelowTheDeclaredPathDoesNotCoverIt() {
        assertThat(ImageVolumes.warnings(List.of("/var/lib/postgresql"), List.of("/var/lib/postgresql/data")))
                .hasSize(1);
    }
}
