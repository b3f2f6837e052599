// SPDX-License-Identifier: Apache-2.0
package net.statemesh.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Java orders some collections anew in each process, and whoever repeats a seed does so in another one. */
@Tag("simulation")
@Tag("slow")
class ReplayTest {
    @Test
    void seedDoesTheSameInAnotherProcessStepByStep() throws IOException {
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Fingerprints.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String here = Fingerprints.all();
        String there = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(there.strip()).isEqualTo(here);
    }
}
