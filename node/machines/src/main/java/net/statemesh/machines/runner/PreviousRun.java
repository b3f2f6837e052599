// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.function.Consumer;
import net.statemesh.api.vm.RunnerPod;

/** Keeps the scrollback of one run for the next one. A failure to do so never affects the guest. */
record PreviousRun(PodFiles files, String rootDisk, Consumer<String> log) {
    private static final Duration LAST_OUTPUT_LIMIT = Duration.ofSeconds(1);

    /**
     * Saves to the root volume, or else within the pod: after a crash the volume may be unusable, but the same pod
     * boots again.
     *
     * @param onVolume whether the next run is in another pod, and the volume can be written
     */
    void save(Scrollback scrollback, boolean onVolume) {
        Path file = onVolume ? files.savedScrollback(rootDisk) : files.at(RunnerPod.PREVIOUS_SCROLLBACK);
        try (OutputStream out = Files.newOutputStream(file)) {
            scrollback.awaitClose(LAST_OUTPUT_LIMIT);
            scrollback.copyTo(out, 0);
        } catch (IOException | InterruptedException e) {
            log.accept("the console output cannot be saved: " + e);
        }
    }

    /**
     * Moves the saved output into the pod. Left on the volume, it would later pass for the output of a run whose node
     * has failed.
     */
    void restore() {
        try {
            if (Files.exists(files.savedScrollback(rootDisk))) {
                Files.move(
                        files.savedScrollback(rootDisk),
                        files.at(RunnerPod.PREVIOUS_SCROLLBACK),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            log.accept("the console output of the previous run cannot be read: " + e);
        }
    }
}
