// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.vm.RunnerPod;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreviousRunTest {
    private final List<String> log = new ArrayList<>();
    private final Scrollback scrollback = new Scrollback();
    private PodFiles files;
    private PreviousRun run;

    @BeforeEach
    void endRun(@TempDir Path root) throws IOException {
        files = GuestProcess.podFiles(root);
        run = new PreviousRun(files, "root", log::add);
        scrollback.write("Kernel panic".getBytes(UTF_8));
        scrollback.close();
    }

    @Test
    void outputOfAStopReachesOnlyTheNextRun() {
        run.save(scrollback, true);
        assertThat(files.at(RunnerPod.PREVIOUS_SCROLLBACK)).doesNotExist();

        run.restore();
        assertThat(files.at(RunnerPod.PREVIOUS_SCROLLBACK)).hasContent("Kernel panic");
        assertThat(files.volume("root")).isEmptyDirectory();
    }

    @Test
    void outputOfACrashNeedsNoVolume() throws IOException {
        Files.delete(files.volume("root"));
        run.save(scrollback, false);
        run.restore();
        assertThat(files.at(RunnerPod.PREVIOUS_SCROLLBACK)).hasContent("Kernel panic");
        assertThat(log).isEmpty();
    }
}
