// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImageVolumesTest {
    @Test
    void onlyPathsThatNoMountCoversAreReported() {
        assertThat(ImageVolumes.uncovered(
                        List.of("/data/", "/data/db", "/database", "/tmp", "/var/run/app"), List.of("/data")))
                .containsExactly("/database");
    }

    @Test
    void aMountBelowTheDeclaredPathDoesNotCoverIt() {
        assertThat(ImageVolumes.uncovered(List.of("/var/lib/postgresql"), List.of("/var/lib/postgresql/data")))
                .hasSize(1);
    }

    @Test
    void nodeRefusesOnlyInAPodThatAsksForTheCheck() {
        List<String> declared = List.of("/a", "/b, c", "/d");

        assertThat(ImageVolumes.refusal(Map.of(), () -> declared)).isEmpty();
        String refusal = ImageVolumes.refusal(Map.of(ImageVolumes.COVERED, "/x\n/a"), () -> declared)
                .orElseThrow();
        assertThat(ImageVolumes.pathsIn("rpc error: desc = " + refusal + ".")).containsExactly("/b, c", "/d");
    }
}
